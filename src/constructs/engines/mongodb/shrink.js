// Takes the next step of shrink.sh, and exits with 0 when only the first REPLICAS servers are members.
// https://www.mongodb.com/docs/manual/tutorial/remove-replica-set-member/
//
// Variables: DATABASE, HOST, OPTIONS, REPLICAS.

#include administrator.js
const { DATABASE, HOST, OPTIONS, REPLICAS } = process.env;
db = connectAsAdministrator('mongodb://' + HOST + '/admin?replicaSet=' + DATABASE + OPTIONS);

const ordinalOf = ({ name }) => Number(name.split(/[.:]/)[0].split('-').pop());
const { members } = rs.status();
const leaving = members.filter(member => ordinalOf(member) >= Number(REPLICAS));
if (leaving.length === 0) quit(0);

const working = members.filter(({ stateStr }) => stateStr === 'PRIMARY' || stateStr === 'SECONDARY');
if (working.filter(member => !leaving.includes(member)).length < Number(REPLICAS)) {
  print('Waiting until each server that stays is a working member.');
  quit(1);
}

// A member that is down goes first, so that the others keep a majority. The primary goes last: only a server that
// stays can then follow it.
const next = leaving.find(member => !working.includes(member)) ?? leaving.find(({ stateStr }) => stateStr !== 'PRIMARY');
if (next === undefined) {
  rs.stepDown();
  print(leaving[0].name + ' has stepped down.');
} else {
  rs.remove(next.name);
  print(next.name + ' is no longer a member.');
}
quit(1);
