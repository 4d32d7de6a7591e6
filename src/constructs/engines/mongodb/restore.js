// Runs one STEP of restore.sh. It follows connect.js.

const { FILE, STEP } = process.env;
const pod = require('os').hostname();

function begin() {
  restored.backup.replaceOne({ _id: 'attempt' }, { pod }, { upsert: true });
  restored.backup.deleteMany({ _id: { $ne: 'attempt' } });
  restored.waitingUsers.drop();
}

function deleteData() {
  for (const name of databases) admin.getSiblingDB(name).dropDatabase();
  for (const name of admin.getCollectionNames()) if (!name.startsWith('system.')) admin.getCollection(name).drop();
}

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

function finish() {
  if (!restored.backup.findOne({ _id: 'attempt', pod })) return;
  // The dump may contain the record of an earlier restore.
  restored.backup.deleteMany({ _id: { $ne: 'attempt' } });
  restored.backup.insertOne({ _id: FILE, isWhole: true });
  restored.backup.deleteOne({ _id: 'attempt', pod });
}

// mongorestore adds users with the same command.
function open() {
  if (!hasWaitingUsers()) return;
  const placeholders = admin.system.users.find({ 'customData.awaitsRestore': true }).toArray();
  for (const { user, db } of placeholders) admin.getSiblingDB(db).dropUser(user);
  admin.runCommand({ _mergeAuthzCollections: 1, tempUsersCollection: 'restored.waitingUsers', db: '', drop: false });
  restored.waitingUsers.drop();
}

const steps = { state: () => print(restoreState()), begin, deleteData, lock, finish, open };
steps[STEP]();
