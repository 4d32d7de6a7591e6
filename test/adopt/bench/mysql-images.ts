import { join } from 'node:path';
import { toolImage } from '../../engines/shared/tool-images';
import { bitnamiImage, isBitnami } from './bitnami-image';
import { mariadbImage } from '../../engines/mariadb/images';
import { mysqlImage } from '../../engines/mysql/images';
import { exporter } from '../../engines/shared/exporter';
import { installed } from '../../engines/shared/servers';
import { Image } from '../../nodes/image';

type Product = 'mariadb' | 'mysql';

/**
 * Starts a server as libmariadb.sh and libmysql.sh do. The only administrator is `root@%`. A secondary has no accounts
 * until it has read the binary log of the primary from its beginning, and each start takes a random server id.
 */
const run = (
  product: Product,
  isOld: boolean,
): string => String.raw`setting() { printenv "${product.toUpperCase()}_$1" || true; }
data=/bitnami/${product}/data
server=(${product === 'mariadb' ? 'mariadbd' : 'mysqld'} --defaults-file=/opt/bitnami/${product}/conf/my.cnf --datadir=$data)
role=$(setting REPLICATION_MODE)
if [ -n "$role" ]; then server+=("--server-id=$((RANDOM % 900 + 100))" --log-bin=mysql-bin --sync-binlog=1); fi
if [ "$role" = slave ]; then server+=(--relay-log=mysql-relay-bin --log-slave-updates=1 --read-only=1); fi
if [ -n "$role" ] && [ ${product} = mariadb ]; then server+=(--binlog-format=ROW); fi
server+=($(setting EXTRA_FLAGS))

statements() {
  echo "SET sql_log_bin = OFF; DROP USER IF EXISTS root@localhost, root@'127.0.0.1', root@'::1', root@'$HOSTNAME'; SET sql_log_bin = ON;"
  if [ "$role" = slave ]; then
    echo "${product === 'mariadb' ? 'CHANGE MASTER TO' : 'CHANGE REPLICATION SOURCE TO GET_SOURCE_PUBLIC_KEY = 1,'}"
    echo "@_HOST = '$(setting MASTER_HOST)', @_USER = '$(setting REPLICATION_USER)', @_CONNECT_RETRY = 10," | sed s/@_/${product === 'mariadb' ? 'MASTER' : 'SOURCE'}_/g
    echo "${product === 'mariadb' ? 'MASTER' : 'SOURCE'}_PASSWORD = '$(setting REPLICATION_PASSWORD)';"
    return
  fi
  if [ -n "$role" ]; then echo '${product === 'mariadb' || isOld ? 'RESET MASTER' : 'RESET BINARY LOGS AND GTIDS'};'; fi
  echo "CREATE USER root@'%' IDENTIFIED BY '$(setting ROOT_PASSWORD)'; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;"
  echo "CREATE DATABASE $(setting DATABASE);"
  if [ -n "$(setting USER)" ]; then
    echo "CREATE USER $(setting USER)@'%' IDENTIFIED BY '$(setting PASSWORD)'; GRANT ALL ON $(setting DATABASE).* TO $(setting USER)@'%';"
  fi
  if [ -n "$role" ]; then
    echo "CREATE USER $(setting REPLICATION_USER)@'%' IDENTIFIED BY '$(setting REPLICATION_PASSWORD)';"
    echo "GRANT REPLICATION SLAVE ON *.* TO $(setting REPLICATION_USER)@'%' WITH GRANT OPTION;"
  fi
}

trap "cat /opt/bitnami/${product}/logs/mysqld.log" ERR
if [ ! -e $data/mysql ]; then
  mkdir -p $data
  ${
    product === 'mariadb'
      ? 'mariadb-install-db --no-defaults --datadir=$data --auth-root-authentication-method=normal --skip-test-db > /dev/null'
      : '"${server[@]}" --initialize-insecure'
  }
  "${'$'}{server[@]}" --skip-networking --socket=/tmp/first.sock &
  until ${product} -u root -S /tmp/first.sock -e '' 2> /dev/null; do sleep 0.5; done
  statements | ${product} -u root -S /tmp/first.sock
  kill $!
  wait
fi
tail -F /opt/bitnami/${product}/logs/mysqld.log 2> /dev/null &
exec "${'$'}{server[@]}" "$@"`;

/**
 * Starts a server as libmariadbgalera.sh does. It founds the cluster if the name of no other pod resolves, which Galera
 * refuses unless it was the last to leave.
 */
const GALERA = String.raw`data=/bitnami/mariadb/data
conf=/opt/bitnami/mariadb/conf/my.cnf
address=gcomm://
for host in $(tr , ' ' <<< "${'$'}{MARIADB_GALERA_CLUSTER_ADDRESS#*//}"); do
  if [ "${'$'}{host%%.*}" != "$HOSTNAME" ] && getent hosts "$host" > /dev/null; then address=$MARIADB_GALERA_CLUSTER_ADDRESS; fi
done
cat /bitnami/conf/my.cnf - > $conf << END
[galera]
wsrep_cluster_address=$address
wsrep_node_name=$HOSTNAME
wsrep_node_address=$(hostname -i | cut -d ' ' -f 1)
wsrep_sst_auth=mariabackup:$MARIADB_GALERA_MARIABACKUP_PASSWORD
END
mkdir -p $data
if [ ! -e $data/mysql ] && [ $address = gcomm:// ]; then
  mariadb-install-db --no-defaults --datadir=$data --auth-root-authentication-method=normal --skip-test-db > /dev/null
  mariadbd --no-defaults --datadir=$data --bootstrap << END
FLUSH PRIVILEGES;
DELETE FROM mysql.global_priv WHERE user = 'root';
CREATE USER root@'%' IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';
GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
CREATE USER mariabackup@localhost IDENTIFIED BY '$MARIADB_GALERA_MARIABACKUP_PASSWORD';
GRANT RELOAD, PROCESS, LOCK TABLES, REPLICATION CLIENT ON *.* TO mariabackup@localhost;
CREATE DATABASE $MARIADB_DATABASE;
END
fi
tail -F /opt/bitnami/mariadb/logs/mysqld.log 2> /dev/null &
exec mariadbd --defaults-file=$conf`;

/** Debian's servers, below the folder that the configuration of the charts names as `basedir`. */
function server(product: Product, base: Image, script: string, name: string = product): Image {
  const home = `/opt/bitnami/${product}`;
  const plugins = base.system === undefined ? '/opt/mysql/lib/plugin' : '/usr/lib/mysql/plugin';
  return bitnamiImage(
    name,
    {
      ...base,
      build: `mkdir -p ${home}/lib ${home}/logs; ln -s /usr/lib/galera/libgalera_smm.so ${home}/lib; ln -s /usr/bin ${home}/bin; ln -s ${plugins} ${home}/plugin; ln -s ${plugins} ${home}/lib/plugin
      ln -s ${base.system === undefined ? '/opt/mysql' : '/usr'}/share ${home}/share; ln -s ${home}/conf/my.cnf /etc/my.cnf
      install -d -m 777 /var/lib/mysql-files; [ ${product} = mysql ] || { ln -sf mariadb /usr/bin/mysql; ln -sf mariadb-admin /usr/bin/mysqladmin; }`,
    },
    script,
  );
}

function mysqldExporter(): Image {
  const image = exporter('mysqld_exporter');
  return { ...image, build: 'ln -s /opt/bin/mysqld_exporter /usr/bin' };
}

/** The stand-ins for the images of MariaDB and MySQL, by Bitnami and by their makers. */
export function imageOf(name: string): Image {
  if (name.includes('exporter')) return mysqldExporter();
  const tool = toolImage(name);
  if (tool) return tool;
  const product = name.includes('mariadb') ? 'mariadb' : 'mysql';
  const isOld = name.includes(':8.0.');
  const release =
    product === 'mariadb'
      ? mariadbImage(name.includes(':10.') ? 'mariadb:10.11' : name)
      : mysqlImage(name.includes(':8.') ? 'mysql:8.4' : name);
  const base = isOld ? { ...release, folders: { '/opt/mysql': join(installed('mysql-8.0'), 'programs') } } : release;
  if (!isBitnami(name)) return base;
  // MYSQL_UNIX_PORT has the socket of the official image.
  const own = { ...base, environment: { PATH: base.environment?.PATH ?? '/usr/sbin:/usr/bin' } };
  return name.includes('galera')
    ? server(product, own, GALERA, 'mariadb-galera')
    : server(product, own, run(product, isOld));
}
