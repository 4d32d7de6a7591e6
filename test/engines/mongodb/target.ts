import { mongodbImage } from './images';
import { PODS } from '../../disasters/database';
import { Target } from '../../disasters/target';
import { snippet } from '../../docs/manual';

const FINISH = snippet('reference/engines/mongodb', 'db.adminCommand({ setFeature', { "'": '"' });

export const MONGODB: Target = {
  name: 'mongodb',
  server: 'MongoDB 8.0.23',
  versions: ['7.0', '8.0'],
  engine: ({ Engine, version }) =>
    Engine.mongodb({ version, databases: [{ name: 'orders', credentialsSecretName: 'application' }] }),
  imageOf: mongodbImage,
  service: 'client',
  port: 27017,
  user: 'root',
  secretKeys: ['password', 'keyfile'],
  linearizable: 'all',
  guardsWithoutTls: true,
  afterUpgrade: (database) => {
    const encryption = database.props.isEncrypted ? '--tls --tlsCAFile /certificates/ca.crt' : '';
    return database.ask(
      PODS[0],
      `mongosh --quiet "mongodb://$HOST/?replicaSet=$DATABASE" ${encryption} -u root -p "$PASSWORD" --eval '${FINISH}'`,
    );
  },
};
