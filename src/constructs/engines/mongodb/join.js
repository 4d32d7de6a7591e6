// Takes the next step towards a complete replica set, and exits with 0 when nothing is left to do. A new server joins
// the existing replica set. If there is none, ordinal 0 creates it, and its primary creates the user root.
//
// Ordinal 0 names all servers as members. MongoDB then creates a replica set only if all of them answer and are new, so
// an ordinal 0 that lost its volume does not create a second one
// (https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/check_quorum_for_config_change.cpp).
//
// As long as there are no users, clients in the same pod need no password:
// https://www.mongodb.com/docs/manual/core/localhost-exception/

#include administrator.js
const { DATABASE, DOMAIN, HOST, OPTIONS, REPLICAS } = process.env;
const hosts = Array.from({ length: Number(REPLICAS) }, (_, ordinal) => DATABASE + '-' + ordinal + '.' + DOMAIN + ':27017');
const me = HOST + ':27017';

if (hasControl(rootPassword)) {
  print('The password of root has a control character, such as the end of a line, which MongoDB takes in no '
    + 'password. Change the Secret.');
}

// Returns false if there is no primary.
function join() {
  let primary;
  try {
    const options = 'replicaSet=' + DATABASE + '&serverSelectionTimeoutMS=5000' + OPTIONS;
    primary = connectAsAdministrator('mongodb://' + hosts + '/admin?' + options);
  } catch (error) {
    if (error.codeName !== 'AuthenticationFailed') return false;
    print('This server cannot join: the others have another keyfile.');
    quit(1);
  }
  // A set that was founded by hand may know this server by another name.
  const names = [me, db.hello().me];
  db = primary;
  if (!rs.conf().members.some(({ host }) => names.includes(host))) rs.add(me);
  return true;
}

if (db.hello().isreplicaset) {
  if (!join() && me === hosts[0]) {
    // With the default of ten seconds, the loss of the primary pauses writes for twelve.
    const settings = { electionTimeoutMillis: 5000 };
    rs.initiate({ _id: DATABASE, members: hosts.map((host, _id) => ({ _id, host })), settings });
  }
  quit(1);
}

try {
  db.createUser({ user: 'root', pwd: rootPassword, roles: ['root'] });
} catch (error) {
  // There is a user already. Any other answer means that another server is the primary, or that there is none yet.
  if (error.codeName !== 'Unauthorized') quit(1);
}
// The volume of a removed member still has the configuration in which it was one.
quit(db.hello().isWritablePrimary || join() ? 0 : 1);
