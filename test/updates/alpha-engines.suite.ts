/** Goal: the volumes that earlier releases wrote open in the present servers. */
import { testOldVolumes } from './old-volumes';
import { CASSANDRA } from '../engines/cassandra/target';
import { ELASTICSEARCH } from '../engines/elasticsearch/target';
import { ETCD } from '../engines/etcd/target';
import { KAFKA } from '../engines/kafka/target';
import { NATS } from '../engines/nats/target';
import { OPENSEARCH } from '../engines/opensearch/target';
import { RABBITMQ } from '../engines/rabbitmq/target';
import { ZOOKEEPER } from '../engines/zookeeper/target';

testOldVolumes([ETCD, NATS, ZOOKEEPER, RABBITMQ, KAFKA, OPENSEARCH, ELASTICSEARCH, CASSANDRA]);
