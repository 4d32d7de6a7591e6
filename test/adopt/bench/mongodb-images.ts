import { bitnamiImage, file, isBitnami, programsOf } from './bitnami-image';
import { mongodbImage } from '../../engines/mongodb/images';
import { exporter } from '../../engines/shared/exporter';
import { Image } from '../../nodes/image';

function programs(name: string): Image {
  const image = mongodbImage(name.includes(':7.') ? 'mongo:7.0' : 'mongo:8.0');
  return { ...image, packages: [...image.packages!, 'openssl'] };
}

/** The first start of libmongodb.sh: ordinal 0 founds the replica set with a higher priority, and the others add themselves. */
const FIRST_START = `const env = process.env;
const me = env.MONGODB_ADVERTISED_HOSTNAME + ':27017';
if (env.MONGODB_REPLICA_SET_MODE === 'secondary' || env.MONGODB_REPLICA_SET_MODE === 'arbiter') {
  db.auth('root', env.MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD);
  const before = rs.conf().members;
  if (before.some(({ host }) => host === me)) quit(0);
  db.adminCommand({ setDefaultRWConcern: 1, defaultWriteConcern: { w: 'majority' } });
  // The arbiter joins last. Otherwise the secondary would need its vote and its priority in two steps.
  if (env.MONGODB_REPLICA_SET_MODE === 'secondary') rs.add(me);
  else if (before.length > 1) rs.addArb(me);
  else quit(1);
  quit(0);
}
if (db.hello().isreplicaset) rs.initiate({ _id: env.MONGODB_REPLICA_SET_NAME, members: [{ _id: 0, host: me, priority: 5 }] });
while (!db.hello().isWritablePrimary) sleep(200);
db.createUser({ user: 'root', pwd: env.MONGODB_ROOT_PASSWORD, roles: ['root'] });
db.auth('root', env.MONGODB_ROOT_PASSWORD);
const database = env.MONGODB_EXTRA_DATABASES;
db.getSiblingDB(database).createUser({ user: env.MONGODB_EXTRA_USERNAMES, pwd: env.MONGODB_EXTRA_PASSWORDS, roles: ['readWrite'] });`;

const RUN = String.raw`data=$MONGODB_DATA_DIR/db
conf=/opt/bitnami/mongodb/conf
flags=(--dbpath=$data --auth)
if is_boolean_yes "$MONGODB_ENABLE_DIRECTORY_PER_DB"; then flags+=(--directoryperdb); fi
if [ -n "$MONGODB_REPLICA_SET_MODE" ]; then
  (umask 077; echo "$MONGODB_REPLICA_SET_KEY" > $conf/keyfile)
  flags+=(--replSet=$MONGODB_REPLICA_SET_NAME --keyFile=$conf/keyfile)
fi
if [ -e $conf/mongodb.conf ]; then flags=(--config=$conf/mongodb.conf); fi
if is_dir_empty $data; then
  mkdir -p $data
  case $MONGODB_REPLICA_SET_MODE in secondary | arbiter) host=$MONGODB_INITIAL_PRIMARY_HOST ;; *) host=127.0.0.1 ;; esac
  {
    until (: < /dev/tcp/127.0.0.1/27017) 2> /dev/null; do sleep 1; done
    until mongosh --quiet --host $host $MONGODB_CLIENT_EXTRA_FLAGS ${'$'}{MONGODB_CLIENT_EXTRA_FLAGS:+--tlsAllowInvalidHostnames} admin /first-start.js; do sleep 10; done
  } &
fi
exec mongod --bind_ip_all "${'$'}{flags[@]}" $MONGODB_EXTRA_FLAGS`;

/** The stand-ins for the images of MongoDB, by Bitnami and by Docker. Bitnami's nginx only creates certificates. */
export function imageOf(name: string): Image {
  if (name.includes('exporter'))
    return { ...exporter('mongodb_exporter'), build: 'ln -s /opt/bin/mongodb_exporter /usr/bin' };
  if (name.includes('nginx')) return { users: {}, user: 1001, packages: ['openssl'] };
  const base = programs(name);
  if (!isBitnami(name)) return base;
  const build = `ln -s /opt/clients/node_modules/.bin/mongosh /opt/mongodb/bin/mongod /usr/bin; install -d -m 777 /.mongodb
${file('/first-start.js', FIRST_START)}`;
  return bitnamiImage('mongodb', { ...programsOf(base), build }, RUN, 'export MONGODB_DATA_DIR=/bitnami/mongodb/data');
}
