import { DrillSubject, withInput } from './subject';
import { POSTGRESQL } from '../engines/postgresql/target';
import { TABLES_WITH } from '../messages';

const PSQL = 'psql -XAtqw -v ON_ERROR_STOP=1';
const asSuperuser = (sql: string): string => withInput(`${PSQL} -U postgres -d shop`, sql);

const AGE = `
SET ROLE shop;
CREATE TABLE changes (id int);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO changes VALUES (new.id); RETURN new; END';
CREATE TRIGGER noted AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION note();
CREATE INDEX ON orders USING gin (item gin_trgm_ops);
INSERT INTO orders (item) SELECT 'ü€😀' || n FROM generate_series(1, 1000) n;
-- Otherwise, a failover skips the numbers that the sequence has logged ahead.
SELECT setval('orders_id_seq', 1000);
CREATE TABLE slow (seconds int CHECK (pg_sleep(seconds) IS NOT NULL));
INSERT INTO slow VALUES (3);
SELECT lo_from_bytea(4711, 'large');
RESET ROLE;
CREATE ROLE clerk LOGIN CONNECTION LIMIT 5 PASSWORD 'secret';
GRANT SELECT (id) ON orders TO clerk;
ALTER TABLE changes ENABLE ROW LEVEL SECURITY;
CREATE POLICY few ON changes TO clerk USING (id < 5);
ALTER ROLE shop CREATEDB;
ALTER ROLE clerk SET statement_timeout = '30s';
\\connect postgres
CREATE TABLE notes AS SELECT 'in postgres' AS note;
\\connect template1
CREATE FUNCTION one() RETURNS int RETURN 1;`;

/** pg_dump lists the settings of roles in a database in the order in which they were last changed, so these are sorted. */
const DESCRIBE = `
dump=$(pg_dumpall -U postgres --no-role-passwords | grep -vE '^(.(un)?restrict |--|$)')
printf '%s\\n' "$dump" | grep -v '^ALTER ROLE .* IN DATABASE '
printf '%s\\n' "$dump" | grep '^ALTER ROLE .* IN DATABASE ' | sort`;

export const POSTGRESQL_DRILL: DrillSubject = {
  target: POSTGRESQL,
  isStandalone: true,
  extensions: ['pg_trgm'],
  client: {
    migrate: `${PSQL} -c 'CREATE TABLE IF NOT EXISTS orders (id serial PRIMARY KEY, item text)'`,
    write: `${PSQL} -c 'INSERT INTO orders DEFAULT VALUES RETURNING id'`,
    count: `${PSQL} -c 'SELECT count(*) FROM orders'`,
  },
  server: {
    age: asSuperuser(AGE),
    describe: DESCRIBE,
    dropWrites: asSuperuser('DROP TABLE disasters_elements, disasters_registers, disasters_bulk'),
    awaitPart: `until ${PSQL} -U postgres -d shop -c 'SELECT FROM orders'; do sleep 0.3; done`,
    logIn: `PGPASSWORD=secret ${PSQL} -h 127.0.0.1 -U auditor -d shop -c 'SELECT 1'`,
  },
  described: ['GRANT SELECT(id) ON TABLE public.orders TO clerk', 'CREATE TRIGGER noted', 'gin_trgm_ops', 'ü€😀1000'],
  verified: `4 ${TABLES_WITH} 2002 rows`,
};
