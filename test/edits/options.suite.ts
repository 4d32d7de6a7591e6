/** Goal: the rows that need other properties, Secrets or objects are what happens on real nodes, once for each mechanism. */
import { EditedDatabase } from './edited-database';
import { change, mergeRows, testEdits } from './merges';
import { subjectOf } from './subjects';
import { Credentials, UpdateStrategy } from '../../src';

const TWO = { replicas: 2 };
const ENCRYPTED = { tlsSecretName: 'certificate' };
const ON_DELETE = { updateStrategy: UpdateStrategy.onDelete() };

function useRenewed(database: EditedDatabase): Promise<void> {
  database.cluster.setSecret('other', database.site.renewed);
  return change(database, { props: { tlsSecretName: 'other' } }, 'rolls', 'tlsSecretName changed');
}

const watched = subjectOf('postgresql', {
  props: { ...TWO, ...ENCRYPTED, metrics: true },
  options: { version: '17.10-trixie' },
});

testEdits(
  'PostgreSQL with certificates and metrics',
  { ...watched, target: { ...watched.target, server: 'PostgreSQL 17.10' } },
  async (database) => {
    const { cluster, site } = database;
    const files = ['', 'a-', 'b-'].flatMap((prefix) =>
      Object.entries(site.certificate).map(([file, text]) => [prefix + file, text]),
    );
    cluster.setSecret('certificate', Object.fromEntries(files));
    await cluster.type('for name in a b; do kubectl create serviceaccount $name; done');
    await mergeRows(database, 'restore');
    await mergeRows(database, 'exporterImage', 'tlsSecretKeys');
    await mergeRows(database, 'serviceAccount');
    await useRenewed(database);
    await change(
      database,
      { props: { tlsSecretName: 'other' }, options: { version: '17.12-trixie' } },
      'rolls',
      'version changed',
    );
  },
);

testEdits('PostgreSQL as one server', subjectOf('postgresql', { props: { replicas: 1 } }), (database) =>
  mergeRows(database, 'standalone'),
);

const generated = { replicas: 1, credentialsSecretName: undefined, credentials: Credentials.generated() };

testEdits(
  'PostgreSQL with generated passwords',
  subjectOf('postgresql', { props: { ...generated, ...ON_DELETE } }),
  async (database) => {
    await mergeRows(database, 'accounts');
    await change(
      database,
      { props: { updateStrategy: UpdateStrategy.rollingUpdate({ partition: 1 }) } },
      'live',
      'updateStrategy changed',
    );
  },
);

testEdits('PostgreSQL with failover', subjectOf('patroni', { props: { ...TWO, ...ON_DELETE } }), async (database) => {
  const props = { updateStrategy: undefined };
  await change(database, { props }, 'live', 'updateStrategy removed');
  await change(database, { props, options: { failover: { image: 'b/patroni:17' } } }, 'rolls', 'failover changed');
});

testEdits('Valkey with certificates', subjectOf('valkey', { props: ENCRYPTED }), async (database) => {
  await mergeRows(database, 'securityContext');
  await mergeRows(database, 'configurationLines');
  await useRenewed(database);
});

const fixed = subjectOf('valkey', { props: TWO, options: { sentinel: false } });

// The client asks no Sentinel if it is given the name of a server.
testEdits(
  'Valkey without Sentinel',
  { ...fixed, target: { ...fixed.target, service: '0.shop-headless' } },
  (database) => mergeRows(database, 'authentication'),
);

testEdits('MySQL with another proxy', subjectOf('mysql'), (database) => mergeRows(database, 'proxyImage'));
