import { DrillSubject, withInput } from './subject';
import { TABLES_WITH } from '../messages';

const age = (program: string): string => `
CREATE TABLE changes (id int PRIMARY KEY);
CREATE TRIGGER noted AFTER INSERT ON orders FOR EACH ROW INSERT INTO changes VALUES (new.id);
INSERT INTO orders WITH RECURSIVE n AS (SELECT 1 AS i UNION SELECT i + 1 FROM n WHERE i < 1000)
  SELECT i, CONCAT('ü€😀', i) FROM n;
CREATE TABLE slow (id int PRIMARY KEY);
INSERT INTO slow SELECT a.id * 1000 + b.id FROM orders a, orders b WHERE a.id <= 100;
CREATE VIEW latest AS SELECT MAX(id) FROM orders;
CREATE FUNCTION five() RETURNS int DETERMINISTIC RETURN 5;
CREATE PROCEDURE report() SELECT 1;
CREATE ROLE reading;
GRANT SELECT ON changes TO reading;
CREATE USER clerk IDENTIFIED BY 'secret';
GRANT reading TO clerk;
SET DEFAULT ROLE reading ${program === 'mysql' ? 'TO' : 'FOR'} clerk;
GRANT SELECT (id), UPDATE (item) ON orders TO clerk;
GRANT SELECT ON latest TO clerk;
GRANT EXECUTE ON FUNCTION five TO clerk;
GRANT EXECUTE ON PROCEDURE report TO clerk;
${program === 'mysql' ? '' : 'GRANT SELECT ON latest TO PUBLIC;'}
CREATE USER former ACCOUNT LOCK;
CREATE TABLE gone (id int PRIMARY KEY);
ALTER TABLE changes ADD gone int;
GRANT SELECT ON gone TO former;
GRANT SELECT (id, gone), UPDATE (gone) ON changes TO former;
DROP TABLE gone;
ALTER TABLE changes DROP gone;`;

const DESCRIBE = `
SELECT * FROM orders; SELECT COUNT(*), five() FROM changes; SELECT COUNT(*) FROM slow; SELECT * FROM latest;
SELECT 'newest', MAX(id) FROM orders;
SELECT table_name, view_definition FROM information_schema.views WHERE table_schema = 'shop';
SELECT trigger_name, definer FROM information_schema.triggers WHERE trigger_schema = 'shop';
SHOW GRANTS FOR clerk; SHOW GRANTS FOR reading; SHOW CREATE USER former;
SELECT * FROM information_schema.schema_privileges;
SELECT * FROM information_schema.column_privileges WHERE column_name <> 'gone';`;

/**
 * @param host the Service for writes
 * @param readers the hosts whose data are described
 */
export function mysqlCommands(
  program: 'mysql' | 'mariadb',
  host: string,
  readers = [host],
): Pick<DrillSubject, 'client' | 'server' | 'described' | 'verified'> {
  const login = (user: string, password: string, server = host) =>
    `MYSQL_PWD="${password}" ${program} --no-defaults -h ${server} -u "${user}" --default-character-set=utf8mb4 -NB shop`;
  const client = login('$MYSQL_USER', '$MYSQL_PASSWORD');
  const root = login('root', '$PASSWORD');
  const describeAt = (server: string) =>
    `{ ${withInput(login('root', '$PASSWORD', server), DESCRIBE)} } | sort | sed 's/^/${server}: /'`;
  return {
    client: {
      migrate: `${client} -e 'CREATE TABLE IF NOT EXISTS orders (id int PRIMARY KEY, item text)'`,
      write: `${client} -e 'INSERT INTO orders (id) SELECT MAX(id) + 1 FROM orders; SELECT MAX(id) FROM changes'`,
      count: `${client} -e 'SELECT COUNT(*) FROM orders'`,
    },
    server: {
      age: withInput(root, age(program)),
      describe: readers.map(describeAt).join('\n'),
      awaitPart: `until ${root} -e ''; do sleep 0.2; done`,
      logIn: `${login('auditor', 'secret')} -e ''`,
    },
    described: [
      'UPDATE (`item`)',
      'EXECUTE ON PROCEDURE',
      'noted',
      'ü€😀1000',
      'ACCOUNT LOCK',
      "'former'@'%'\tdef\tshop",
    ],
    verified: `3 ${TABLES_WITH} 102000 rows`,
  };
}
