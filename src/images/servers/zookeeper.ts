import { bitnami } from './bitnami';
import { CONFLUENT_ON_ARM } from './kafka';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine, ProbeRow } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

const SERVING = 'it needs a leader';
const LOG = 'its transaction log, without which the last changes are gone,';
const DOCKER = 'github.com/31z4/zookeeper-docker, 3.9.4';

export const FOUR_LETTERS: readonly ProbeRow[] = [
  {
    matches: linear(
      /(?:\b(?:echo|printf)(?: -\w+)*|FourLetterWordMain \S+ \S+|<<<)\s+["']?(srvr|stat|mntr|isro|cons|dump)\b/,
    ),
    checksAnswer: true,
    model: READY_MAJORITY,
    why: SERVING,
  },
  { matches: /zkServer\.sh (?:\S+ )?status\b/, model: READY_MAJORITY, why: SERVING },
  { matches: /\b(ruok)\b/, model: READY_SELF, why: 'a server answers it before there is a leader' },
  {
    matches: /\b(zookeeper-ready)\b/,
    model: READY_SELF,
    why: 'it asks ruok, which a server answers before there is a leader',
  },
];

export const ZOOKEEPER: Engine = {
  name: 'zookeeper',
  imageNames: ['zookeeper', 'kubernetes-zookeeper'],
  programs: ['zkServer.sh'],
  source: `ZooKeeper 3.9: AbstractFourLetterCommand and zkServer.sh; ${DOCKER}: EXPOSE`,
  quorum: ALWAYS,
  clientPorts: { client: 2181 },
  memberPorts: { server: 2888, leaderElection: 3888 },
  probes: FOUR_LETTERS,
  members: {
    names: /^ZOO_SERVERS$/,
    why: 'a server whose number is not in the list ends: "My id not in the peer list"',
    instead: 'add them to the list too',
  },
  memberId: {
    settings: ['ZOO_MY_ID', 'ZOO_SERVER_ID', 'ZOOKEEPER_SERVER_ID'],
    if: /^ZOO(?:KEEPER)?_SERVERS=|^server\.\d+=/m,
    from: 'ordinal + 1',
    unset: '1',
    why: 'each takes itself for the same server of the list, and no leader is elected',
    source: `${DOCKER}, docker-entrypoint.sh: it writes the file myid`,
  },
  allowedCommands: {
    setting: '4lw.commands.whitelist (ZOO_4LW_COMMANDS_WHITELIST)',
    list: /4lw[._]commands[._]whitelist *= *(.*)/i,
    unset: [
      { image: /^(?:docker\.io\/)?(?:library\/)?zookeeper:3\.[5-9]|\/cp-zookeeper:(?:5\.[45]|[67])/, value: 'srvr' },
      { image: linear(/bitnami\w*\/zookeeper:/), value: 'srvr, mntr' },
    ],
    always: 'srvr',
    askedBy: linear(/\b(?:echo|printf)(?: -\w+)* +["']?(ruok|stat|mntr|conf|cons|envi)\b[^]*(?:\bgrep\b|imok)/),
    source: 'FourLetterCommands.java: isEnabled; confluentinc/cp-helm-charts#405',
  },
  keepsData: true,
  leave: 'take them out of the server list of the others (zkCli.sh reconfig -remove), one by one',
  lastingSettings: [
    {
      what: 'sslQuorum',
      name: /(?:^|\.)sslQuorum$/,
      ifChanged: 'splits',
      switchesEncryption: true,
      unset: 'false',
      unless: /portUnification["']?\s*[=:]\s*["']?true/,
      instead: 'begin with portUnification=true, and take it away once all servers have sslQuorum=true',
      source: 'zookeeper.apache.org/doc, "Upgrading existing non-TLS cluster with no downtime"',
    },
  ],
  memory: [
    {
      settings: ['ZK_SERVER_HEAP', 'ZOO_HEAP_SIZE'],
      unit: '1m',
      isHeap: true,
      source: 'github.com/apache/zookeeper, bin/zkEnv.sh; github.com/bitnami/charts, zookeeper: heapSize',
    },
  ],
  slowCommands: {
    names: ['zkServer.sh', 'zkCli.sh'],
    why: 'a Java machine',
    source: 'github.com/apache/zookeeper, bin/zkServer.sh and bin/zkCli.sh',
  },
  images: [
    bitnami('zookeeper', { movedBy: ['ZOO_DATA_DIR', 'ZOO_VOLUME_DIR', 'dataDir'] }),
    {
      repository: /^library\/zookeeper$/,
      example: 'zookeeper:3.9.3',
      source: `${DOCKER}: VOLUME, useradd, and the configuration that its entry point writes`,
      user: 1000,
      startsAsRoot: true,
      entryPointDecides: true,
      configuration: '/conf',
      folders: [
        { path: '/data', volume: '/data', movedBy: ['ZOO_DATA_DIR', 'dataDir'] },
        { path: '/datalog', volume: '/datalog', movedBy: ['ZOO_DATA_LOG_DIR', 'dataLogDir'], holds: LOG },
      ],
      writes: [
        {
          path: '/conf',
          what: 'zoo.cfg',
          hasFiles: true,
          movedBy: ['ZOO_CONF_DIR', 'dataDir'],
          source: `${DOCKER}, docker-entrypoint.sh`,
        },
      ],
    },
    {
      repository: /\/cp-zookeeper$/,
      example: 'confluentinc/cp-zookeeper:7.8.0',
      source: 'github.com/confluentinc/kafka-images: VOLUME and USER',
      user: 1000,
      folders: [
        { path: '/var/lib/zookeeper/data', volume: '/var/lib/zookeeper/data', movedBy: ['ZOOKEEPER_DATA_DIR'] },
        {
          path: '/var/lib/zookeeper/log',
          volume: '/var/lib/zookeeper/log',
          movedBy: ['ZOOKEEPER_DATA_LOG_DIR'],
          holds: LOG,
        },
      ],
      amd64Only: CONFLUENT_ON_ARM,
    },
  ],
};
