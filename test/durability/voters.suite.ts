import { defineSearch } from './define-search';
import { KAFKA, MONGODB, RABBITMQ, ZOOKEEPER } from './forms/empty-voter';
import { ETCD } from './forms/etcd';

defineSearch(KAFKA, ['empty-voter']);
defineSearch(ZOOKEEPER, ['empty-voter']);
defineSearch(MONGODB, ['empty-voter']);
defineSearch(RABBITMQ, ['empty-voter']);
defineSearch(ETCD, ['etcd-empty-member']);
