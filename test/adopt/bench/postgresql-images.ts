import { join } from 'node:path';
import { bitnamiImage, file, isBitnami } from './bitnami-image';
import { postgresqlImage } from '../../engines/postgresql/images';
import { installed } from '../../engines/shared/servers';
import { Image } from '../../nodes/image';

/**
 * Starts a server as libpostgresql.sh does: postgresql.conf and pg_hba.conf lie outside of the data folder, every login
 * needs a password, and SIGTERM waits for the clients. There is no pgaudit here.
 */
const RUN = String.raw`conf=/opt/bitnami/postgresql/conf
chmod 700 "$PGDATA" 2> /dev/null || mkdir -p -m 700 "$PGDATA"
rm -f "$PGDATA/postmaster.pid" "$PGDATA/standby.signal"
printf '%s\n' 'host all all all md5' 'local all all md5' 'host replication all all md5' > $conf/pg_hba.conf
mkdir -p $conf/conf.d
cp $POSTGRESQL_VOLUME_DIR/conf/conf.d/* $conf/conf.d 2> /dev/null || true
{
  printf '%s\n' "listen_addresses = '*'" "unix_socket_directories = '/tmp'" 'max_wal_size = 400MB' 'max_wal_senders = 16' \
    "client_min_messages = $POSTGRESQL_CLIENT_MIN_MESSAGES"
  if [ "$POSTGRES_REPLICATION_MODE" ]; then echo 'wal_keep_size = 128MB'; fi
  if [ "$POSTGRESQL_ENABLE_TLS" = yes ]; then
    printf '%s\n' 'ssl = on' "ssl_cert_file = '$POSTGRESQL_TLS_CERT_FILE'" "ssl_key_file = '$POSTGRESQL_TLS_KEY_FILE'"
  fi
  echo "include_dir = 'conf.d'"
} > $conf/postgresql.conf
primary="host=$POSTGRES_MASTER_HOST user=$POSTGRES_REPLICATION_USER password=$POSTGRES_REPLICATION_PASSWORD"
if [ "$POSTGRES_REPLICATION_MODE" = slave ]; then
  if is_dir_empty "$PGDATA"; then until pg_basebackup -d "$primary" -D "$PGDATA" -X stream -c fast -w; do sleep 1; done; fi
  echo "primary_conninfo = '$primary'" >> $conf/postgresql.conf
  touch "$PGDATA/standby.signal"
elif is_dir_empty "$PGDATA"; then
  initdb -E UTF8 -U postgres > /dev/null
  {
    echo "ALTER ROLE postgres PASSWORD '${'$'}{POSTGRES_POSTGRES_PASSWORD:-$POSTGRES_PASSWORD}'"
    if [ "$POSTGRES_USER" ]; then
      echo "CREATE ROLE $POSTGRES_USER LOGIN CREATEDB PASSWORD '$POSTGRES_PASSWORD'"
      echo "CREATE DATABASE $POSTGRES_DATABASE OWNER $POSTGRES_USER"
    fi
    if [ "$POSTGRES_REPLICATION_USER" ]; then
      echo "CREATE ROLE $POSTGRES_REPLICATION_USER REPLICATION LOGIN PASSWORD '$POSTGRES_REPLICATION_PASSWORD'"
    fi
  } | postgres --single postgres > /dev/null
fi
rm -f "$PGDATA/postgresql.conf" "$PGDATA/pg_hba.conf"
touch /opt/bitnami/postgresql/tmp/.initialized
exec postgres -D "$PGDATA" --config-file=$conf/postgresql.conf --hba_file=$conf/pg_hba.conf`;

const release11 = (): Image => ({
  folders: { '/opt/postgresql': join(installed('postgresql-11'), 'programs') },
  users: {},
  environment: { PATH: '/opt/postgresql/bin:/usr/bin:/bin', LANG: 'C.UTF-8' },
});

/** The stand-ins for the images of PostgreSQL. Debian's release 17 stands for each but 11. */
export function imageOf(name: string): Image {
  if (!/(?:^|\/)postgres(?:ql)?:/.test(name)) return postgresqlImage(name);
  const official = postgresqlImage('postgres:17');
  if (!isBitnami(name)) return official;
  const { stopSignal: _signal, ...base } = name.includes(':11.') ? release11() : official;
  // Bitnami's image gives the user a name with nss_wrapper, because initdb needs one.
  const build = `${base.build ?? ''}\n${file('/etc/os-release.new', 'VERSION_ID="12"')}\nmv /etc/os-release.new /etc/os-release
    echo 'nss:x:1001:1001::/:/bin/false' >> /etc/passwd`;
  return bitnamiImage('postgresql', { ...base, build }, RUN);
}
