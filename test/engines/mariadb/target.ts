import { mariadb } from './descriptor';
import { mariadbImage } from './images';
import { Target } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { snippet } from '../../docs/manual';

export const MARIADB: Target = {
  descriptor: mariadb,
  server: 'MariaDB 11.8',
  earlierVersions: ['10.11'],
  imageOf: mariadbImage,
  memory: 512,
  secretKeys: ['password'],
  linearizable: 'swaps',
  afterUpgrade: async (database) => {
    for (const pod of PODS)
      expect(await database.ask(pod, snippet('reference/engines/mariadb', 'mariadb-upgrade'))).toMatch(/OK$/);
  },
};
