import { DatabaseEngine, Engine } from '../../../src';
import { etcdImage } from '../../engines/etcd/images';
import { mariadbImage } from '../../engines/mariadb/images';
import { mysqlImage } from '../../engines/mysql/images';
import { postgresqlImage } from '../../engines/postgresql/images';
import { valkeyImage } from '../../engines/valkey/images';
import { zookeeperImage } from '../../engines/zookeeper/images';
import { Image } from '../../nodes/image';

/** An engine, and shell commands that use the server of their pod at the port for clients, with a password. */
export interface Client {
  readonly engine: DatabaseEngine;
  readonly imageOf: (name: string) => Image;
  /** Fails unless the server acknowledges the word. */
  readonly write?: (word: string) => string;
  /** Prints a line for each word. */
  readonly read?: string;
}

const TABLE = 'CREATE TABLE IF NOT EXISTS words (word varchar(30) PRIMARY KEY)';

export const postgresql = (options: Partial<Parameters<typeof Engine.postgresql>[0]>): Client => ({
  engine: Engine.postgresql({ version: '17', ...options }),
  imageOf: postgresqlImage,
  write: (word) => `psql -qc "${TABLE}; INSERT INTO words VALUES ('${word}')"`,
  read: 'psql -Atc "SELECT word FROM words"',
});

const VALKEY_CLI = 'REDISCLI_AUTH=$PASSWORD valkey-cli --raw -e';

export const valkey = (sentinel: boolean): Client => ({
  engine: Engine.valkey({ version: '9.1', sentinel }),
  imageOf: valkeyImage,
  write: (word) => `${VALKEY_CLI} sadd words ${word}`,
  read: `${VALKEY_CLI} smembers words`,
});

export function mysql(product: 'mysql' | 'mariadb', asynchronous: boolean): Client {
  const isMysql = product === 'mysql';
  const port = isMysql && !asynchronous ? 3307 : 3306;
  const sql = `MYSQL_PWD=$PASSWORD ${product} --no-defaults -h 127.0.0.1 -P ${port} -u root -NBe`;
  return {
    engine: Engine[product]({ version: isMysql ? '8.4' : '11.8', asynchronous }),
    imageOf: isMysql ? mysqlImage : mariadbImage,
    write: (word) =>
      `${sql} "CREATE DATABASE IF NOT EXISTS shop; USE shop; ${TABLE}; INSERT INTO words VALUES ('${word}')"`,
    read: `${sql} "SELECT word FROM shop.words"`,
  };
}

export const etcd = (): Client => ({ engine: Engine.etcd({ version: '3.7.1' }), imageOf: etcdImage });
export const zookeeper = (): Client => ({ engine: Engine.zookeeper({ version: '3.9' }), imageOf: zookeeperImage });
