/** Goal: the rows that need other properties, Secrets or objects are what happens on real nodes, once for each mechanism. */
import { merge, mergeRows, testEdits } from './merges';
import { UpdateStrategy } from '../../src';
import { MYSQL } from '../engines/mysql/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { ONE_SERVER, TWO_SERVERS, UPGRADABLE } from '../engines/postgresql/variants';
import { VALKEY } from '../engines/valkey/target';
import { combine } from '../fixture/example';
import { addClient, ownSecrets, ENCRYPTED } from '../fixture/program';
import { readSecret } from '../fixture/secrets';

const WATCHED = combine(UPGRADABLE, TWO_SERVERS, ENCRYPTED, { props: { metrics: true } });

testEdits('PostgreSQL with metrics', { ...POSTGRESQL, server: 'PostgreSQL 17.10' }, WATCHED, async (database) => {
  const files = Object.entries(readSecret(database.cluster, 'certificate'));
  const copies = ['', 'a-', 'b-'].flatMap((prefix) => files.map(([file, text]) => [prefix + file, text]));
  database.cluster.setSecret('certificate', Object.fromEntries(copies));
  await mergeRows(database, 'exporterImage', 'tlsSecretKeys');
  await merge(database, { options: { version: '17.12-trixie' } }, 'rolls', 'version changed');
});

testEdits('PostgreSQL gets other certificates and ServiceAccounts', POSTGRESQL, TWO_SERVERS, async (database) => {
  await mergeRows(database, 'tlsSecretName');
  await database.cluster.type('for name in a b; do kubectl create serviceaccount $name; done');
  await mergeRows(database, 'serviceAccount');
});

testEdits('PostgreSQL as one server', POSTGRESQL, ONE_SERVER, async (database) => {
  for (const row of ['mayStartEmpty', 'standalone']) await mergeRows(database, row);
});

const ON_DELETE = { props: { replicas: 1, updateStrategy: UpdateStrategy.onDelete() } };

testEdits('PostgreSQL gets other accounts and a partition', POSTGRESQL, ON_DELETE, async (database) => {
  await mergeRows(database, 'accounts');
  const updateStrategy = UpdateStrategy.rollingUpdate({ partition: 1 });
  await merge(database, { props: { updateStrategy } }, 'live', 'updateStrategy changed');
});

testEdits('PostgreSQL gets another Patroni', POSTGRESQL, combine(ON_DELETE, TWO_SERVERS), async (database) => {
  database.keep({ props: { updateStrategy: undefined } });
  await merge(database, {}, 'live', 'updateStrategy removed');
  await merge(database, { options: { failover: { image: 'b/patroni:17' } } }, 'rolls', 'failover changed');
});

testEdits('Valkey with certificates', VALKEY, ENCRYPTED, async (database) => {
  await mergeRows(database, 'securityContext');
  await mergeRows(database, 'configurationLines');
  await merge(database, { props: { tlsSecretName: 'other' } }, 'rolls', 'tlsSecretName changed');
});

/** Servers without passwords have no `connect`. Their user `default` accepts any password. */
const AS_DEFAULT_USER = combine(ownSecrets(VALKEY), {
  props: { replicas: 2 },
  options: { sentinel: false, databases: undefined },
  declare: (_, chart) => {
    const password = { name: 'REDIS_PASSWORD', valueFrom: { secretKeyRef: { name: 'credentials', key: 'password' } } };
    addClient(chart, 'valkey', { env: [{ name: 'REDIS_HOST', value: 'shop-read-write' }, password] });
  },
});

testEdits('Valkey without Sentinel', VALKEY, AS_DEFAULT_USER, (database) => mergeRows(database, 'authentication'));

testEdits('MySQL with another proxy', MYSQL, {}, (database) => mergeRows(database, 'proxyImage'));
