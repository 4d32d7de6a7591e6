// Removes the members in FORMER from the replica set, unless the primary in this pod still reaches them.

#include administrator.js
db = connectAsAdministrator(process.env.LOCAL);
const DOWN = 8;
for (const { name, state } of rs.status().members) {
  if (state !== DOWN || !process.env.FORMER.split(' ').some(host => name === host + ':27017')) continue;
  rs.remove(name);
  print(name + ' is beyond the number of replicas, and is no longer a member.');
}
