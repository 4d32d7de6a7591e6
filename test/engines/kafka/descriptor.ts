import { Size } from 'cdk8s';
import { Descriptor } from '../shared/descriptor';

export const kafka: Descriptor = {
  name: 'kafka',
  title: 'Kafka',
  version: '4.3.1',
  since: '1.0.0',
  sample: {
    name: 'events',
    credentials: undefined,
    tlsSecretName: undefined,
    resources: { memory: { limit: Size.mebibytes(512) } },
  },
  sampleUpdate: { authentication: false },
  needsTls: true,
  hasBackups: false,
  voting: true,
  replicated: {
    accepted: ['4.0.0', '4.3.1'],
    refused: ['3.9.1', '4', '4.1', 'latest'],
    setting: ['min.insync.replicas', '1', 'min.insync.replicas=1'],
    metrics: 9464,
    keys: "key 'password'",
  },
  applications: {
    environment: {
      KAFKA_BOOTSTRAP_SERVERS: 'db-client:9092',
      KAFKA_SECURITY_PROTOCOL: 'SASL_SSL',
      KAFKA_SASL_MECHANISM: 'SCRAM-SHA-512',
      KAFKA_PREFIX: 'stock.',
      KAFKA_SASL_USERNAME: 'clerk',
    },
    password: 'KAFKA_SASL_PASSWORD',
    reserved: [{ user: 'admin' }],
    invalid: [{ name: 'my stock' }, { name: '*' }, { user: 'a=b' }],
    longest: 200,
  },
};
