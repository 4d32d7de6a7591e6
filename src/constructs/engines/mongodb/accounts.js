// Applies the password of root, and the declared users and grants, on the primary. It may run again at any time.
// MongoDB creates a database with its first collection. See toolkit/logins/declared.sh for the declarations.
//
// Variables: LOCAL (the address of this server), KEY.

#include administrator.js
const admin = connectAsAdministrator(process.env.LOCAL);
const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
const rowsOf = path => {
  const lines = (read(path) ?? '').split('\n').map(line => line.split('\t'));
  return kind => lines.filter(([first]) => first === kind).map(fields => fields.slice(1));
};
const declared = rowsOf('/accounts/declared');
// See locked_users in toolkit/logins/declared.sh.
const removed = rowsOf('/accounts/known-logins')('removed').filter(
  ([user]) => fs.existsSync('/accounts/declared') && !declared('login').some(([login]) => login === user),
);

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

#include access.js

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

#include waiting-users.js
const state = restoreState();
if (state === 'unfinished' || hasWaitingUsers() || (state === 'empty' && declared('restore').length > 0)) {
  print('The declared users wait for the restore.');
  quit(1);
}
if (declared('login').length > 0) {
  beginRecords(state);
  forgetUndeclared();
}
for (const [user, role, key] of declared('login')) {
  const password = read('/accounts/' + key);
  if (password === undefined) continue;
  attempt(user, () => {
    setPassword(user, password);
    applyAccess(user, role);
  });
}
// MongoDB cannot lock a user, so it gets a password that nobody knows.
for (const [user] of [...declared('revoked'), ...removed]) {
  attempt(user, () => {
    if (admin.getUser(user)) admin.updateUser(user, { pwd: require('crypto').randomBytes(24).toString('hex') });
  });
}
if (failures === 0) print('The accounts are as declared.');
quit(failures === 0 ? 0 : 1);
