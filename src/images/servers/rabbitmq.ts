import { bitnami } from './bitnami';
import { READY_PEERS, READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

const BOOTED = 'it needs a node that has booted, and that waits for those that ran when it stopped';
const MOVED_BY = ['RABBITMQ_MNESIA_DIR', 'RABBITMQ_MNESIA_BASE'];
const PER_NAME = {
  variables: ['RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME'],
  unless: /^RABBITMQ_MNESIA_DIR=/m,
  source: 'rabbitmq.com/docs/clustering#issues-hostname; helm/charts#3914',
};

export const RABBITMQ: Engine = {
  name: 'rabbitmq',
  imageNames: ['rabbitmq', 'rabbitmq-server'],
  // At boot, a node waits for the peers of its last run; the AMQP port opens at the end of boot, and only the check
  // `ping` succeeds before.
  source: 'rabbitmq.com/docs, "Clustering" and "Deploying on Kubernetes"; github.com/docker-library/rabbitmq: EXPOSE',
  quorum: ALWAYS,
  clientPorts: { client: 5672, tls: 5671, management: 15672 },
  memberPorts: { epmd: 4369, distribution: 25672 },
  probes: [
    {
      matches: /^tcp (5672|5671)$/,
      model: READY_PEERS,
      why: 'a node opens it at the end of its boot, in which it waits for those that ran when it stopped',
    },
    {
      matches: /\b(check_running|check_port_connectivity|check_local_alarms|check_virtual_hosts|node_health_check)\b/,
      model: READY_PEERS,
      why: BOOTED,
    },
    { matches: /\/api\/health\/checks\/[\w-]+/, checksAnswer: true, model: READY_PEERS, why: BOOTED },
    {
      matches: linear(/\brabbitmq-diagnostics\b[^]*\b(ping)\b/),
      model: READY_SELF,
      why: 'a node that waits for its peers answers it',
    },
  ],
  memberId: {
    settings: ['RABBITMQ_NODENAME', 'RABBITMQ_NODE_NAME'],
    // Without a host, the name of the pod is added.
    if: /cluster_formation|peer_discovery/,
    unless: /^RABBITMQ_NODE_?NAME=[^@\n]*$/m,
    from: 'own address',
    why: 'nodes find each other by their names, so they never form a cluster',
    source: 'rabbitmq.com/docs/clustering: Node Names',
  },
  preconditions: [
    {
      if: linear(/(?:^|[\r\n])RABBITMQ_NODENAME=.*@.*\./),
      unless: /USE_LONGNAME/,
      effect: 'has a node name with a domain, and expects a short one',
      why: 'Erlang refuses a host name with dots unless the node uses long names',
      instead: 'write env: [{name: RABBITMQ_USE_LONGNAME, value: "true"}]',
      source: 'the error of Erlang, "System NOT running to use fully qualified hostnames"',
    },
  ],
  keepsData: true,
  leave: 'rabbitmqctl forget_cluster_node once each is stopped, and shrink their quorum queues',
  leaveCommand: linear(/rabbitmqctl\b[^;&|]*\b(?:forget_cluster_node|reset|force_reset)/),
  upgrades: {
    formatParts: { 0: 2 },
    up: {
      from: {
        '3.8': '3.7.18',
        '3.9': '3.8',
        '3.10': '3.9',
        '3.11': '3.10',
        '3.12': '3.11.18',
        '3.13': '3.12',
        '4.0': '3.13',
        '4.3': '4.2',
      },
      otherwise: 'the new server does not start unless the feature flags that it requires are enabled',
    },
    end: 'rabbitmqctl enable_feature_flag all',
    down: 'the older server does not start once feature flags of the newer one are enabled',
    source: 'rabbitmq.com/docs/upgrade: "RabbitMQ Version Upgradability" and "Downgrades"',
  },
  lastingSettings: [
    {
      what: 'user, password and virtual host',
      name: /^RABBITMQ_(?:DEFAULT_(?:USER|PASS|VHOST)|USERNAME|PASSWORD)$/,
      ifChanged: 'ignored',
      unset: '',
      instead: 'change it in the server too (rabbitmqctl change_password), before clients get the new value',
      source: 'rabbitmq.com/docs/access-control#default-state',
    },
    {
      what: 'the Erlang cookie',
      name: /^RABBITMQ_ERL(?:ANG)?_COOKIE$/,
      ifChanged: 'splits',
      instead: 'keep the cookie, or stop all nodes before they get the new one',
      source: 'rabbitmq.com/docs/clustering#erlang-cookie',
    },
    {
      what: 'the name of the node',
      name: /^RABBITMQ_(?:NODENAME|NODE_NAME|USE_LONGNAME)$/,
      ifChanged: 'refused',
      why: 'the directory with the data is named after the node, so the node starts without them',
      instead: 'keep the name of the nodes',
      source: 'rabbitmq.com/docs/clustering#issues-hostname',
    },
  ],
  onFileShares: {
    why: 'it must own its cookie file and set its mode, and most shares refuse chown or chmod',
    source: 'docker-library/rabbitmq#171 (SMB) and helm/charts#22551 (Azure Files)',
  },
  slowCommands: {
    names: ['rabbitmq-diagnostics', 'rabbitmqctl'],
    why: 'an Erlang machine, which joins the cluster',
    source: 'rabbitmq.com/docs/monitoring: the tools join the Erlang distribution for each probe',
  },
  ipv6: {
    settings: ['listeners.tcp.default', 'listeners.tcp.1'],
    instead: 'listeners.tcp.1 = :::5672',
    source: 'rabbitmq.com/docs/networking',
  },
  privateFile: {
    what: 'Erlang cookie, the key for its cluster',
    settings: [],
    path: '/var/lib/rabbitmq/.erlang.cookie',
    error: 'Cookie file must be accessible by owner only',
    source: 'rabbitmq.com/docs/clustering#erlang-cookie',
  },
  images: [
    bitnami('rabbitmq', {
      folder: 'rabbitmq/mnesia',
      movedBy: MOVED_BY,
      folderPerName: { ...PER_NAME, unset: 'rabbit@localhost' },
    }),
    {
      repository: /^library\/rabbitmq$/,
      example: 'rabbitmq:4.1.3',
      source: 'github.com/docker-library/rabbitmq: VOLUME and useradd',
      user: 999,
      startsAsRoot: true,
      folderPerName: PER_NAME,
      folders: [{ path: '/var/lib/rabbitmq', volume: '/var/lib/rabbitmq', movedBy: MOVED_BY }],
    },
  ],
};
