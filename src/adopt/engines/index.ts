import type { Adopter } from './adopter';
import { elasticsearch } from './elasticsearch';
import { etcd } from './etcd';
import { kafka } from './kafka';
import { mongodb } from './mongodb';
import { mariadb, mysql } from './mysql';
import { galera } from './mysql/galera';
import { postgresql } from './postgresql';
import { rabbitmq } from './rabbitmq';
import { redis, valkey } from './redis';
import { zookeeper } from './zookeeper';

export const ADOPTERS: readonly Adopter[] = [
  elasticsearch,
  etcd,
  galera,
  kafka,
  mariadb,
  mongodb,
  mysql,
  postgresql,
  rabbitmq,
  redis,
  valkey,
  zookeeper,
];
