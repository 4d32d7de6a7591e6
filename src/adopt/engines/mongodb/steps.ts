/** The checks around the takeover of MongoDB. They run in the old pods and in the new ones, with either shell. */
import type { Options } from './options';
import { shellWord } from '../../../advice/kubectl';
import { requireSameServer, type User } from '../shared/same-server';

export const SCRIPT = 'mongodb.sh';

export interface Expected extends Options {
  readonly version: string;
  readonly user: User;
  /** The administrator, unless the server asks for no password. */
  readonly root?: string;
}

/** The shell reads the password from a variable, so that it is in no list of processes. */
export function script({ version, user, root, clientFlags, storage, replicaSet, hasAuthorization }: Expected): string {
  const login =
    root === undefined
      ? ''
      : `db.getSiblingDB('admin').auth(${JSON.stringify(root)}, typeof process === 'undefined' ? _getEnv('PASSWORD') : ` +
        'process.env.PASSWORD);\n';
  const { dbPath, directoryPerDB, directoryForIndexes } = storage;
  const expected = JSON.stringify([dbPath, directoryPerDB, directoryForIndexes, replicaSet ?? null, hasAuthorization]);
  return String.raw`# Runs in a pod of the database: bash -s check | inventory | members
set -eo pipefail
export HOME=/tmp PASSWORD="$MONGODB_ROOT_PASSWORD"
if [ -f "$MONGODB_ROOT_PASSWORD_FILE" ]; then PASSWORD=$(cat "$MONGODB_ROOT_PASSWORD_FILE"); fi
login=$(cat << 'END'
${login}db.getMongo().setReadPref('primaryPreferred');
END
)
shell=$(command -v mongosh || command -v mongo)
run() { "$shell" --quiet ${clientFlags.map(shellWord).join(' ')} --eval "$login $1" < /dev/null; }

check() {
${requireSameServer(version, "$(run 'print(db.version())')", user)}
  found=$(run 'const { storage = {}, replication = {}, security = {} } = db.adminCommand({ getCmdLineOpts: 1 }).parsed;
    const { directoryForIndexes } = (storage.wiredTiger || {}).engineConfig || {};
    print(JSON.stringify([storage.dbPath, !!storage.directoryPerDB, !!directoryForIndexes,
      replication.replSetName || replication.replSet, security.authorization === "enabled" || !!security.keyFile]))')
  expected=${shellWord(expected)}
  if [ "$found" != "$expected" ]; then
    echo "dbPath, directoryPerDB, directoryForIndexes, replSetName and authorization are $found," \
      "but in the input $expected." >&2
    echo 'Correct the input, and run adopt again.' >&2
    exit 1
  fi
}

# A collection that is created anew gets another UUID.
inventory() {
  run 'const { databases } = db.adminCommand({ listDatabases: 1, nameOnly: true });
    for (const { name } of databases.filter(each => !/^(local|config)$/.test(each.name))) {
      const database = db.getSiblingDB(name);
      for (const each of database.getCollectionInfos({ name: { $not: /^system\./ } })) {
        const indexes = each.type === "collection"
          ? database.getCollection(each.name).getIndexes().map(index => index.name).sort() : [];
        print(each.type + " " + name + "." + each.name + " " + (each.info.uuid || "") + " " + indexes);
      }
    }
    db.adminCommand({ usersInfo: { forAllDBs: true } }).users
      .forEach(each => print("user " + each._id + " " + each.roles.map(role => role.db + "." + role.role).sort()))' |
    LC_ALL=C sort
}

# A server can be replaced without a loss only if all others are up, and have the writes of the primary.
members() {
  run 'let wrong;
    for (let tries = 0; tries < 120; tries++, sleep(1000)) {
      const { members } = rs.status();
      const primary = members.find(each => each.stateStr === "PRIMARY");
      const delayed = rs.conf().members.filter(each => Number(each.secondaryDelaySecs || each.slaveDelay) > 0)
        .map(each => each.host);
      wrong = members.filter(each => !primary || each !== primary && each.stateStr !== "ARBITER"
        && (each.stateStr !== "SECONDARY"
          || primary.optimeDate - each.optimeDate > 10000 && !delayed.includes(each.name)));
      if (wrong.length === 0) quit(0);
    }
    wrong.forEach(each => print(each.name + " does not follow a primary: " + each.stateStr));
    quit(1)'
}

"$1"
`;
}
