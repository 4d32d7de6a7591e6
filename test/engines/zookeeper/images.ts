import { Image } from '../../nodes/image';
import { standIn } from '../shared/official-images';
import { installed } from '../shared/servers';
import { TEMURIN, toolImage, withJava } from '../shared/tool-images';

/**
 * Replaces the entry point of the official image. Its variables are documented there:
 * https://hub.docker.com/_/zookeeper
 */
const ENTRYPOINT = `#!/bin/bash
[ -e $ZOO_CONF_DIR/zoo.cfg ] || printf '%s\\n' dataDir=$ZOO_DATA_DIR dataLogDir=$ZOO_DATA_LOG_DIR tickTime=2000 initLimit=$ZOO_INIT_LIMIT syncLimit=2 \
  autopurge.snapRetainCount=3 autopurge.purgeInterval=$ZOO_AUTOPURGE_PURGEINTERVAL maxClientCnxns=60 standaloneEnabled=true \
  admin.enableServer=true $ZOO_SERVERS "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST" $ZOO_CFG_EXTRA > $ZOO_CONF_DIR/zoo.cfg
[ -e $ZOO_DATA_DIR/myid ] || echo "$ZOO_MY_ID" > $ZOO_DATA_DIR/myid
exec java -Xmx\${ZK_SERVER_HEAP:-1000}m -cp '/opt/zookeeper/*' org.apache.zookeeper.server.quorum.QuorumPeerMain $ZOOCFGDIR/zoo.cfg`;

const image = (servers: 'zookeeper' | 'zookeeper-3.8'): Image =>
  standIn('zookeeper:3.9.4', {
    ...withJava(),
    folders: { '/opt/zookeeper': installed(servers) },
    users: { zookeeper: 1000 },
    build: `${TEMURIN}
    install -d -o zookeeper /conf /data /datalog /logs
    cat > /docker-entrypoint.sh <<'END'\n${ENTRYPOINT}\nEND\nchmod 755 /docker-entrypoint.sh
    printf '%s\\n' '#!/bin/sh' 'exec java -cp "/opt/zookeeper/*" $CLIENT_JVMFLAGS org.apache.zookeeper.ZooKeeperMain "$@"' > /usr/local/bin/zkCli.sh
    chmod 755 /usr/local/bin/zkCli.sh`,
  });

/** The stand-in for an image that the manifests name. */
export const zookeeperImage = (name: string): Image =>
  toolImage(name) ?? image(name.includes(':3.8') ? 'zookeeper-3.8' : 'zookeeper');
