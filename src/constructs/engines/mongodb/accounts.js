// Applies the password of root, and the declared users and grants, on the primary. It may run again at any time.
// MongoDB creates a database with its first collection. See ../shared/declared.sh for the declarations.
//
// Variables: LOCAL (the address of this server), KEY.

#include administrator.js
const admin = connectAsAdministrator(process.env.LOCAL);
const lines = (read('/accounts/declared') ?? '').split('\n').map(line => line.split('\t'));
const declared = kind => lines.filter(([first]) => first === kind).map(fields => fields.slice(1));
const ROLES = { 'owner': ['readWrite', 'dbAdmin'], 'read-write': ['readWrite'], 'read-only': ['read'] };

// A password that works stays: a new salt would fail the logins that are under way.
function setPassword(user, pwd) {
  if (hasControl(pwd)) throw new Error('its password has a control character, such as the end of a line.');
  if (!admin.getUser(user)) {
    admin.createUser({ user, pwd, roles: [] });
    return;
  }
  try {
    connect(process.env.LOCAL, user, pwd).getMongo().close();
  } catch {
    admin.updateUser(user, { pwd });
  }
}

function grant(user, name, access) {
  const present = admin.getUser(user).roles.filter(({ db }) => db === name).map(({ role }) => role);
  const inDatabase = roles => roles.map(role => ({ role, db: name }));
  const missing = ROLES[access].filter(role => !present.includes(role));
  const higher = ROLES.owner.filter(role => present.includes(role) && !ROLES[access].includes(role));
  if (missing.length > 0) admin.grantRolesToUser(user, inDatabase(missing));
  if (higher.length > 0) admin.revokeRolesFromUser(user, inDatabase(higher));
}

let failures = 0;
function attempt(user, step) {
  try {
    step();
  } catch (error) {
    print('The user ' + user + ' is not as declared, which is tried again: ' + error.message);
    failures++;
  }
}

attempt('root', () => setPassword('root', rootPassword));
#include restore-state.js
const state = restoreState();
if (state === 'unfinished' || hasWaitingUsers() || (state === 'empty' && declared('restore').length > 0)) {
  print('The declared users wait for the restore.');
  quit(1);
}
for (const [user, , key] of declared('login')) {
  const password = read('/accounts/' + key);
  if (password === undefined) continue;
  attempt(user, () => {
    setPassword(user, password);
    for (const [grantee, name, access] of declared('grant')) if (grantee === user) grant(user, name, access);
  });
}
// MongoDB cannot lock a user, so it gets a password that nobody knows.
for (const [user] of declared('revoked')) {
  attempt(user, () => {
    if (admin.getUser(user)) admin.updateUser(user, { pwd: require('crypto').randomBytes(24).toString('hex') });
  });
}
if (failures === 0) print('The accounts are as declared.');
quit(failures === 0 ? 0 : 1);
