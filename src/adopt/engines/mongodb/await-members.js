// A server can be replaced without a loss only if all others are up, and have the writes of the primary.
let wrong;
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
quit(1);
