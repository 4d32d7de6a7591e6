import { mongodb } from './descriptor';
import { mongodbImage } from './images';
import { AccountsSubject, SET, testAccounts, testUnderArgoCd } from '../shared/accounts';

const mongosh = (script: string) =>
  `HOME=/tmp mongosh --quiet "$MONGODB_URI" -u "$MONGODB_USER" -p "$MONGODB_PASSWORD" --eval '${script}'`;
const count = mongosh('db.items.countDocuments()');

const SUBJECT: AccountsSubject = {
  descriptor: mongodb,
  imageOf: mongodbImage,
  // A collection is created with its first document. The pause leaves CPU time for others than mongosh.
  client: {
    create: 'true',
    write: mongosh('db.items.insertOne({}); sleep(2000)'),
    count,
    password: 'MONGODB_PASSWORD',
  },
  more: (trial) =>
    test('the password of root changes', async () => {
      const password = 'new: "one\'s';
      trial.cluster.kubectl([
        'patch',
        'secret',
        `${SET}-credentials`,
        '--patch',
        JSON.stringify({ stringData: { password } }),
      ]);
      await trial.cluster.untilSucceeds(
        'root has it',
        () => trial.run('writer', count, { MONGODB_USER: 'root', MONGODB_PASSWORD: password }),
        3,
      );
      expect(trial.lines('failed')).toEqual([]);
    }),
};

describe('a replica set', () => testAccounts(SUBJECT));

testUnderArgoCd(SUBJECT);
