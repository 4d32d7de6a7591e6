import { Adopted, loseVolumes } from './afterwards';
import { bitnamiImage, file, isBitnami, programsOf } from './bitnami-image';
import { OUT } from './command';
import { testTakeOvers } from './take-over';
import { snippet } from '../../docs/manual';
import { zookeeperImage } from '../../engines/zookeeper/images';
import { Image } from '../../nodes/image';
import { pause } from '../../nodes/processes';

const java = (main: string): string =>
  `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '/opt/zookeeper/*' org.apache.zookeeper.${main}`;
const SERVER = java('server.quorum.QuorumPeerMain');

/** As in libzookeeper.sh, the transaction log is in the folder of the snapshots. */
const RUN = String.raw`data=/bitnami/zookeeper/data
if is_dir_empty $data; then mkdir -p $data; echo "$ZOO_SERVER_ID" > $data/myid; fi
{
  printf '%s\n' dataDir=$data clientPort=2181 tickTime=$ZOO_TICK_TIME initLimit=$ZOO_INIT_LIMIT syncLimit=$ZOO_SYNC_LIMIT
  printf '%s\n' maxSessionTimeout=$ZOO_MAX_SESSION_TIMEOUT preAllocSize=$ZOO_PRE_ALLOC_SIZE "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
  for server in $ZOO_SERVERS; do echo "server.${'$'}{server#*::}=${'$'}{server%::*};2181"; done
} > /opt/bitnami/zookeeper/conf/zoo.cfg
exec ${SERVER} /opt/bitnami/zookeeper/conf/zoo.cfg`;

function imageOf(name: string): Image {
  const base = zookeeperImage(name);
  // The jar files lack the scripts of the distribution.
  if (!isBitnami(name))
    return {
      ...base,
      build: `${base.build}\n${file('/usr/local/bin/zkServer.sh', `#!/bin/sh\nexec ${SERVER.replace('java', 'java $JVMFLAGS')} /conf/zoo.cfg`)}`,
    };
  const health = file(
    '/opt/bitnami/scripts/zookeeper/healthcheck.sh',
    '#!/bin/bash\nexec 3<> /dev/tcp/127.0.0.1/2181; printf ruok >&3; grep -q imok <&3',
  );
  return bitnamiImage(
    'zookeeper',
    {
      ...programsOf(base),
      build: `${health}\nln -s /opt/bitnami/scripts/zookeeper/entrypoint.sh /opt/bitnami/scripts/zookeeper/run.sh /`,
    },
    RUN,
  );
}

const shell = (host: string): string => `${java('ZooKeeperMain')} -server ${host}`;

const PODS = [0, 1, 2].map((ordinal) => `shop-zookeeper-${ordinal}`);
const applyWith = (change: string): string => `sed '${change}' ${OUT}/dist/*.yaml | kubectl apply -f -`;

async function afterwards(database: Adopted): Promise<void> {
  await loseVolumes(database, 'data', PODS[2]);
  await database.rolledOut();
  await database.hasAllWrites();

  const line = 'server.4=shop-zookeeper-3.shop-zookeeper-headless.default.svc.cluster.local:2888:3888;2181';
  await database.type(`${applyWith(`s/replicas: 3/replicas: 4/; /server.3=/{p; s/server.*/${line}/}`)}
    ${snippet('reference/bitnami-charts', 'kubectl rollout')}`);
  await database.rolledOut();
  await database.hasAllWrites();
  await database.ask(`${shell('shop-zookeeper-3.shop-zookeeper-headless')} ls / 2>&1 | grep 'kept, written'`);

  await database.type(
    `kubectl scale statefulset shop-zookeeper --replicas=0; kubectl delete pvc --all\n${applyWith('')}`,
  );
  for (const pod of PODS)
    await database.typeUntilDone(
      `kubectl exec ${pod} -- bash -c 'exec 3<> /dev/tcp/127.0.0.1/2181; printf srvr >&3; grep "not currently" <&3'`,
    );
  await pause(30);
  expect(await database.type('kubectl get statefulset -o jsonpath={..readyReplicas}')).toBe('');
  await database.type(`${applyWith('s/ -Dzookeeper.db.autocreate=false//')}\nkubectl delete pod ${PODS.join(' ')}`);
  await database.rolledOut();
  await database.ask(`${shell('shop-zookeeper')} ls / 2>&1 | grep -xF '[zookeeper]'`);
}

testTakeOvers({
  name: 'zookeeper',
  imageOf,
  afterwards,
  client: {
    image: 'zookeeper',
    prepare: `printf '%s\\n' 'create /written' 'create /kept secret digest:auditor:0aI2mVZC8RxFqvC7bCBZrXCx4Nk=:ra' 'ls /' | ${shell('shop-zookeeper')} 2>&1 | grep 'kept, written'`,
    // The shell ends when it loses its server.
    writer: `echo 0 > /tmp/number
      while : > /tmp/over; do
        while [ ! -s /tmp/over ] && sleep 0.3; do
          number=$(($(cat /tmp/number) + 1)); echo "$number" > /tmp/number; echo "create /written/$number"
        done | ${shell('shop-zookeeper')} 2>&1 | sed -un 's,^Created /written/,,p; /^Not connected/w /tmp/over'
      done`,
    readers: [0, 2].map(
      (ordinal) =>
        `${shell(`shop-zookeeper-${ordinal}.shop-zookeeper-headless`)} ls /written 2>&1 | grep '^\\[' | grep -o '[0-9]*'`,
    ),
    // The shell fails, because the second command is refused.
    facts: `printf '%s\\n' config 'get /kept' | { ${shell('shop-zookeeper')} 2>&1 || true; } | grep '^server\\.\\|^Insufficient'`,
  },
});
