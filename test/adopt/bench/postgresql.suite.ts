import { postgresqlClient as client } from './postgresql-client';
import { imageOf } from './postgresql-images';
import { testTakeOvers } from './take-over';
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

testTakeOvers(
  { name: 'postgresql-default', imageOf, client: client(['shop-postgresql'], 'postgres'), givesUp: true },
  { name: 'postgresql-replicated', imageOf, client: client(['shop-postgresql-primary', 'shop-postgresql-read']) },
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
