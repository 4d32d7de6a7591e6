import { rendering } from '../releases';
import { postgresqlClient as client } from './postgresql-client';
import { imageOf } from './postgresql-images';
import { takeOver, testTakeOvers } from './take-over';
import { authority } from '../../engines/shared/authority';
import { EXTENSIONS_MISSING, MD5_PASSWORDS, SUPERUSER_LOCKED_OUT } from '../../messages';

const asSuperuser = (statements: string, password = 'postgres-pass'): string =>
  `psql -XAtq -v ON_ERROR_STOP=1 'host=shop-postgresql user=postgres password=${password}' -c "${statements}"`;

const OBSTACLES = [
  {
    cause: asSuperuser("CREATE ROLE old LOGIN PASSWORD 'old-pass'"),
    message: `${MD5_PASSWORDS}: old.`,
    remedy: asSuperuser("SET password_encryption = 'scram-sha-256'; ALTER ROLE old PASSWORD 'old-pass'"),
  },
  {
    cause: asSuperuser("ALTER ROLE postgres PASSWORD 'changed'"),
    message: SUPERUSER_LOCKED_OUT,
    remedy: asSuperuser("ALTER ROLE postgres PASSWORD 'postgres-pass'", 'changed'),
  },
  {
    cause: asSuperuser("CREATE EXTENSION cube; UPDATE pg_extension SET extname = 'postgis' WHERE extname = 'cube'"),
    message: `${EXTENSIONS_MISSING}: postgis.`,
    remedy: asSuperuser('DROP EXTENSION postgis'),
  },
];

/** The rollback has to bring the primary back to the first pod. */
const SWITCH_OVER = `until kubectl get pod -l cdk8s-stateful/role=primary -o name | grep -qv -- -0; do
  kubectl exec shop-postgresql-primary-0 -c postgresql -- patronictl switchover --force || true; sleep 3
done`;
const replicated = {
  name: 'postgresql-replicated',
  imageOf,
  client: client(['shop-postgresql-primary', 'shop-postgresql-read']),
  atTheEnd: SWITCH_OVER,
};

test.concurrent('a release whose policies admit only its namespace is taken over and given back', () => {
  const peers = [{ podSelector: {} }];
  const closed = { ingress: [{ from: peers }], egress: [{ to: peers }, { ports: [{ port: 53, protocol: 'UDP' }] }] };
  const objects = rendering(replicated.name).map((object) =>
    object.kind === 'NetworkPolicy' ? { ...object, spec: { ...object.spec, ...closed } } : object,
  );
  return takeOver({ ...replicated, name: 'postgresql-closed', objects, failsOnce: true }, false);
});

testTakeOvers(
  { name: 'postgresql-default', imageOf, client: client(['shop-postgresql'], 'postgres'), givesUp: true },
  replicated,
  {
    name: 'postgresql-tls-metrics',
    imageOf,
    secrets: () => ({
      'shop-certificate': Object.fromEntries(
        Object.entries(authority('DNS:shop-postgresql')).map(([key, text]) => [key.replace('tls', 'server'), text]),
      ),
    }),
    client: client(['shop-postgresql'], 'shop', 'shop-certificate'),
  },
  { name: 'postgresql-existing-claim', imageOf, client: client(['shop-postgresql']) },
  {
    name: 'postgresql-11',
    imageOf,
    client: client(['shop-postgresql']),
    backLoses: true,
    givesUp: true,
    obstacles: OBSTACLES,
  },
);
