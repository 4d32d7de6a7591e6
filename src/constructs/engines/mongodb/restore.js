// Runs one STEP of restore.sh. It follows connect.js.

#include attempt.js
#include waiting-users.js

// MongoDB cannot lock a user, and mongorestore adds the users before the indexes. It keeps those that exist, so each
// gets a placeholder without roles.
function lock() {
  restored.waitingUsers.deleteMany({ _id: { $in: ['admin.root', 'admin.exporter'] } });
  for (const { user, db } of restored.waitingUsers.find().toArray()) {
    const database = admin.getSiblingDB(db);
    if (database.getUser(user)) database.dropUser(user);
    const placeholder = { user, roles: [], customData: { awaitsRestore: true } };
    if (db !== '$external') placeholder.pwd = require('crypto').randomBytes(24).toString('hex');
    database.createUser(placeholder);
  }
}

// applyOps checks each entry of the oplog like a direct write, and the role root may not write to system.views or
// system.roles. https://jira.mongodb.org/browse/SERVER-25994
const REPLAY_ROLE = 'cdk8s-stateful-replay';

function beforeLoad() {
  lock();
  const actions = ['insert', 'update', 'remove', 'createCollection', 'dropCollection'];
  const privileges = [{ resource: { anyResource: true }, actions }];
  if (!admin.getRole(REPLAY_ROLE)) admin.createRole({ role: REPLAY_ROLE, privileges, roles: [] });
  admin.grantRolesToUser('root', [REPLAY_ROLE]);
}

function afterLoad() {
  if (!restored.backup.findOne({ _id: 'attempt', pod })) return;
  admin.dropRole(REPLAY_ROLE);
  // The oplog has removed the placeholder of a user that was dropped during the dump.
  const users = admin.system.users.distinct('_id');
  restored.waitingUsers.deleteMany({ _id: { $nin: users } });
}

// mongorestore adds users with the same command.
function open() {
  if (!hasWaitingUsers()) return;
  const placeholders = admin.system.users.find({ 'customData.awaitsRestore': true }).toArray();
  for (const { user, db } of placeholders) admin.getSiblingDB(db).dropUser(user);
  admin.runCommand({ _mergeAuthzCollections: 1, tempUsersCollection: 'restored.waitingUsers', db: '', drop: false });
  restored.waitingUsers.drop();
}

const steps = { state: () => print(restoreState()), begin, deleteData, beforeLoad, afterLoad, finish, open };
steps[STEP]();
