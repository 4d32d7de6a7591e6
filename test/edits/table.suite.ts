/** Goal: the cells of docs/reference/edits.md are what happens on real nodes. The tests of an engine share a database. */
import { Size } from 'cdk8s';
import { EditedDatabase, Subject } from './edited-database';
import { COLUMNS, findExpectation } from './expected';
import { plainMergesOf } from './merges';
import { psql, SUBJECTS } from './subjects';

/** 18.6 cannot upgrade the data of 17.12: see engines/postgresql/images.ts. */
const upgradable = (subject: Subject): Subject => ({
  ...subject,
  target: { ...subject.target, server: 'PostgreSQL 17.10' },
  base: { options: { version: '17.10-trixie' }, props: { replicas: 2 } },
});

// etcd is a subject for replicas.suite.ts only.
describe.each(SUBJECTS.filter(({ name }) => name !== 'etcd'))('$name', (listed) => {
  const subject = listed.name === 'postgresql' ? upgradable(listed) : listed;
  let database: EditedDatabase;

  beforeAll(async () => {
    database = new EditedDatabase(subject);
    await database.cluster.type(
      'for name in high higher; do kubectl get priorityclass $name || kubectl create priorityclass $name; done',
    );
    await database.start(database.synthesize());
  });
  afterAll(() => database.end());

  test.each(plainMergesOf(subject))('$event', ({ program, ...edit }) =>
    database.edit(database.synthesize(program), edit),
  );

  test.each([
    ['added', 'certificate'],
    ['removed', undefined],
  ] as const)('certificates are %s', (column, tlsSecretName) => {
    const { answers } = findExpectation(subject.descriptor, 'tlsSecretName');
    const answer = answers[COLUMNS.indexOf(column)];
    const event = `tlsSecretName ${column}`;
    return database.edit(database.synthesize({ props: { tlsSecretName } }), {
      event,
      answer,
      cells: subject.mode ? [] : [event],
    });
  });

  if (listed.name !== 'postgresql') return;
  const props = { storage: Size.gibibytes(2), initialStorage: Size.gibibytes(1) };

  test('under Argo CD, one commit asks for larger volumes', async () => {
    const { cluster } = database;
    // The claims are then accepted, but the disks of these nodes keep their size.
    await cluster.type('kubectl patch $(kubectl get storageclass -o name) -p \'{"allowVolumeExpansion": true}\'');
    await database.handToArgoCd();
    await database.edit(database.synthesize({ props }), {
      event: 'Argo CD: larger volumes',
      answer: 'live',
      cells: ['initialStorage added'],
    });
    expect(await cluster.type('kubectl get pvc data-shop-0 data-shop-1 -o jsonpath={..requests.storage}')).toBe(
      '2Gi 2Gi',
    );
  });

  test('under Argo CD, one commit upgrades to the next release', async () => {
    const upgraded = database.synthesize({ options: { version: '18', upgradeFrom: { version: '17' } }, props });
    await database.edit(upgraded, { event: 'Argo CD: 17 to 18', answer: 'rolls', cells: ['upgradeFrom added'] });
    const version = psql('SHOW server_version');
    for (const ordinal of [0, 1]) expect(await database.ask(ordinal, version)).toMatch(/^18\./);
  });

  test('under Argo CD, upgradeFrom and initialStorage are removed, and the claims stay', async () => {
    const options = { version: '18' };
    await database.edit(database.synthesize({ options, props }), {
      event: 'Argo CD: upgradeFrom removed',
      answer: 'rolls',
      cells: ['upgradeFrom removed'],
    });
    await database.edit(database.synthesize({ options }), {
      event: 'Argo CD: initialStorage removed',
      answer: 'live',
      cells: ['initialStorage removed'],
    });
    expect(
      await database.cluster.type(
        'kubectl get pvc data-shop-0 data-shop-1 -o jsonpath={..requests.storage}{..deletionTimestamp}',
      ),
    ).toBe('2Gi 2Gi');
  });
});
