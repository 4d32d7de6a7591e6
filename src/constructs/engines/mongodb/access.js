// The functions of accounts.js that change roles. They do so only if the declared access differs from its record, so
// that a revocation stays. The record is in the customData of the user: it changes together with the roles, and is
// dumped and dropped with them. The access `unknown` is that of a user from before the records.

const ROLES = { 'owner': ['readWrite', 'dbAdmin'], 'read-write': ['readWrite'], 'read-only': ['read'] };
const LEVELS = ['read-only', 'read-write', 'owner', 'unknown'];
const grantsOf = user => declared('grant').filter(([grantee]) => grantee === user).map(([, db, access]) => ({ db, access }));
const recordOf = account => account?.customData?.cdk8sStateful;
const withRecord = (account, record) => ({ ...account.customData, cdk8sStateful: record });

// The logins of the earlier versions of the password, the latest first.
function earlierLogins(user, role) {
  if (user === role) return [];
  const logins = [role];
  for (let version = 2; version < Number(user.split('_v').pop()); version++) logins.unshift(role + '_v' + version);
  return logins;
}

// The record of root says that the earlier users are entered. A restore keeps root, and may bring more of them.
function beginRecords(restoration) {
  const origin = restoration.startsWith('restored') ? restoration : 'begun';
  const root = admin.getUser('root');
  if (recordOf(root) === origin) return;
  for (const [user, role] of declared('login')) {
    for (const login of [user, ...earlierLogins(user, role)]) {
      const account = admin.getUser(login);
      if (!account || recordOf(account)) continue;
      const existing = grantsOf(user).filter(({ db }) => databases.includes(db) || account.roles.some(each => each.db === db));
      admin.updateUser(login, { customData: withRecord(account, existing.map(({ db }) => ({ db, access: 'unknown' }))) });
    }
  }
  admin.updateUser('root', { customData: withRecord(root, origin) });
}

// A lower access only revokes: `read` then is what remains of `readWrite`.
function changedRoles(roles, db, had, access) {
  const has = role => roles.some(each => each.db === db && each.role === role);
  const isRaised = LEVELS.indexOf(access) > LEVELS.indexOf(had);
  const added = ROLES[access].filter(role => !has(role) && (isRaised || (role === 'read' && has('readWrite'))));
  const higher = ROLES.owner.filter(role => !ROLES[access].includes(role));
  return [...roles.filter(each => each.db !== db || !higher.includes(each.role)), ...added.map(role => ({ role, db }))];
}

function applyAccess(user, role) {
  const account = admin.getUser(user);
  const wanted = grantsOf(user);
  if (JSON.stringify(recordOf(account)) === JSON.stringify(wanted)) return;
  // A new version of a password begins with the roles that the one before has by now.
  let source = account;
  for (const login of earlierLogins(user, role)) if (!recordOf(source)) source = admin.getUser(login);
  if (!recordOf(source)) source = account;
  const record = recordOf(source) ?? [];
  let { roles } = source;
  for (const { db, access } of wanted) {
    const had = record.find(each => each.db === db)?.access;
    if (had === 'unknown') print('The user ' + user + ' is older than the record of its access to ' + db + ', and gets no further privilege there.');
    if (had !== access) roles = changedRoles(roles, db, had, access);
  }
  admin.updateUser(user, { roles, customData: withRecord(account, wanted) });
}

// A role that is declared again later counts as new. A revoked login may return, or be the source of the next one.
function forgetUndeclared() {
  const known = ['root', ...[...declared('login'), ...declared('revoked')].map(([user]) => user)];
  const { users } = admin.getUsers();
  for (const account of users) {
    if (recordOf(account) && !known.includes(account.user)) admin.updateUser(account.user, { customData: withRecord(account, null) });
  }
}
