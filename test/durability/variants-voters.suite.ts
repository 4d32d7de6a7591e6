import { defineSearch } from './define-search';
import { KAFKA, MONGODB, RABBITMQ, ZOOKEEPER } from './forms/empty-voter';
import { ETCD } from './forms/etcd';

defineSearch(KAFKA, 'without marker');
defineSearch(MONGODB, 'without marker');
defineSearch(RABBITMQ, 'without marker');
defineSearch(ZOOKEEPER, 'without marker');
defineSearch(ETCD, 'without marker');
