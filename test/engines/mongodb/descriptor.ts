import { Descriptor } from '../shared/descriptor';

export const mongodb: Descriptor = {
  name: 'mongodb',
  title: 'MongoDB',
  version: '8.0',
  since: '1.0.0',
  sample: { name: 'shop' },
  voting: true,
  replicated: {
    accepted: ['7.0', '8.0.26-noble'],
    refused: ['6.0', '8', 'latest'],
    setting: ['net.bindIpAll', 'false', '\nnet.bindIpAll: false\n'],
    keys: "keys 'password' and 'keyfile'",
    metrics: 9216,
  },
  applications: {
    environment: {
      MONGODB_URI:
        'mongodb://db-client/stock?replicaSet=db&authSource=admin&tls=true&tlsCAFile=/etc/db-authority/ca.crt&connectTimeoutMS=5000',
      MONGODB_DATABASE: 'stock',
      MONGODB_USER: 'clerk',
    },
    password: 'MONGODB_PASSWORD',
    reserved: [{ name: 'admin' }, { name: 'config' }, { user: 'root' }, { user: 'exporter' }],
    longest: 63,
  },
};
