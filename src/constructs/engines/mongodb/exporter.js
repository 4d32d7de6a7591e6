// Creates the user `exporter`, or sets its password again. Its role has only the rights that the exporter needs. The
// built-in role clusterMonitor could also read the oplog, and so all writes
// (https://github.com/mongodb/mongo/blob/master/src/mongo/db/auth/builtin_roles.yml and .../ftdc/ftdc_commands.cpp).

#include administrator.js
const { DATABASE, EXPORTER_PASSWORD, HOST, OPTIONS } = process.env;
let admin;
try {
  const options = 'replicaSet=' + DATABASE + '&serverSelectionTimeoutMS=5000' + OPTIONS;
  admin = connectAsAdministrator('mongodb://' + HOST + '/admin?' + options);
} catch {
  quit(1);
}
const name = 'exporter';
const privileges = [
  { resource: { cluster: true }, actions: ['serverStatus', 'replSetGetStatus', 'replSetGetConfig', 'getCmdLineOpts'] },
  { resource: { db: 'local', collection: 'oplog.rs' }, actions: ['collStats'] },
];
if (admin.getRole(name)) admin.updateRole(name, { privileges });
else admin.createRole({ role: name, privileges, roles: [] });
if (admin.getUser(name)) admin.updateUser(name, { pwd: EXPORTER_PASSWORD });
else admin.createUser({ user: name, pwd: EXPORTER_PASSWORD, roles: [name] });
