import { Size } from 'cdk8s';
import { mariadbImage } from './images';
import { PODS } from '../../disasters/database';
import { Target } from '../../disasters/target';
import { snippet } from '../../docs/manual';

export const MARIADB: Target = {
  name: 'mariadb',
  server: 'MariaDB 11.8',
  versions: ['10.11', '11.8'],
  engine: ({ Engine, version, isBeforeRevert }) =>
    Engine.mariadb({
      version,
      databases: [{ name: 'orders', credentialsSecretName: 'application' }],
      configuration: isBeforeRevert ? { wsrep_allowlist: '' } : undefined,
    }),
  props: { resources: { memory: { limit: Size.mebibytes(512) } } },
  imageOf: mariadbImage,
  revertsToRelease1: true,
  service: 'client',
  port: 3306,
  user: 'root',
  secretKeys: ['password'],
  linearizable: 'swaps',
  guardsWithoutTls: true,
  afterUpgrade: async (database) => {
    for (const pod of PODS)
      expect(await database.ask(pod, snippet('reference/engines/mariadb', 'mariadb-upgrade'))).toMatch(/OK$/);
  },
};
