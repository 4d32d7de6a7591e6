import { bitnami } from './bitnami';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

const SILENT = 'the client port answers nothing before a majority has formed';
const MOVED_BY = ['--data-dir', 'data-dir', 'ETCD_DATA_DIR'];

export const ETCD: Engine = {
  name: 'etcd',
  imageNames: ['etcd'],
  // readyz registers linearizable_read, livez does not; /health asks for the leader unless serializable=true. etcdctl
  // endpoint health makes a linearizable read, and so does healthcheck.sh of bitnami/etcd 3.5. The client port serves
  // nothing before ReadyNotify, the metrics port serves everything from the start.
  source: 'etcd v3.5.15 and v3.6.4: etcdhttp/health.go, etcdctl/ctlv3/command/ep_command.go, server/embed/serve.go',
  quorum: ALWAYS,
  clientPorts: { client: 2379 },
  memberPorts: { peer: 2380 },
  probes: [
    {
      matches: linear(/:2379(\/livez\S*|\/readyz(?:\/|\S*exclude=)\S*|\/health\?\S*serializable=true)/),
      model: READY_MAJORITY,
      why: SILENT,
    },
    {
      matches: linear(/\/(?:readyz\S*exclude=linearizable_read|health\?\S*serializable=true)/),
      model: READY_SELF,
      why: 'it is answered without a leader',
    },
    {
      matches: /\/readyz\/(?!linearizable_read)\w+/,
      model: READY_SELF,
      why: 'it is answered without a leader',
    },
    { matches: /\/(?:readyz|health)(?![\w-])\S*/, checksAnswer: true, model: READY_MAJORITY, why: 'it needs a leader' },
    { matches: /:2379(\/\S*)|^(grpc 2379)$|\b(endpoint status)\b/, model: READY_MAJORITY, why: SILENT },
    { matches: linear(/\bendpoint(?: -\S+)* health\b/), model: READY_MAJORITY, why: 'it needs a leader' },
    {
      matches: /\/opt\/bitnami\/scripts\/(etcd\/healthcheck\.sh)/,
      model: READY_MAJORITY,
      why: 'it asks for endpoint health, which needs a leader',
    },
    { matches: /\/livez\S*/, model: READY_SELF, why: 'it reads only the state of the member itself' },
  ],
  members: {
    names: /--initial-cluster[= ]|^ETCD_INITIAL_CLUSTER$/,
    why: 'a new member that is not in the list ends: "couldn\'t find local name in the initial cluster configuration"',
    instead: 'add members one by one with etcdctl member add, and then to the list',
  },
  peerAddress: {
    settings: /(?:ETCD_)?initial.advertise.peer.urls/i,
    source: 'etcdctl member update --help: the peer URLs are a part of the membership',
  },
  memberId: {
    settings: ['--name', 'ETCD_NAME'],
    if: /^(?:initial-cluster|ETCD_INITIAL_CLUSTER)=/m,
    from: 'name',
    why: 'each takes itself for the same member of the list, and no cluster forms',
    source: 'github.com/etcd-io/etcd, server/config/config.go: VerifyBootstrap',
  },
  preconditions: [
    {
      if: /advertise.client.urls=(?!\S*(?:localhost|127\.0\.0\.1))/i,
      unless: /listen.client.urls|config.file|^\S*bitnami/i,
      effect: 'listens for clients on localhost only',
      why: 'that is the default of --listen-client-urls, so no other pod reaches the address that it advertises',
      instead: 'add --listen-client-urls=http://0.0.0.0:2379',
      source: 'etcd --help',
    },
  ],
  keepsData: true,
  leave: 'etcdctl member remove, one by one',
  leaveCommand: linear(/etcdctl\b[^;&|]*\bmember remove/),
  upgrades: {
    formatParts: { 0: 2 },
    up: {
      from: { 3.1: '3.0', 3.2: '3.1', 3.3: '3.2', 3.4: '3.3', 3.5: '3.4', 3.6: '3.5', 3.7: '3.6' },
      otherwise: 'members more than one minor version apart do not work together',
    },
    down: 'the older server refuses the data: "cluster cannot be downgraded" (up to 3.5)',
    source: 'etcd.io/docs, "Upgrading etcd clusters and applications"',
  },
  lastingSettings: [
    {
      what: 'TLS between members',
      name: /^listen-peer-urls$|^ETCD_LISTEN_PEER_URLS$/,
      ifChanged: 'splits',
      compares: /^https?/,
      instead: 'give each member its https address first (etcdctl member update), and listen on both',
      source: 'etcd.io/docs, "Transport security model": members that expect TLS refuse others',
    },
  ],
  onFileShares: {
    why: 'each write waits for fsync, and with a slow one the members lose their leader',
    source: 'github.com/etcd-io/etcd: the warnings "slow fdatasync" in wal.go and "slow disk" in etcdserver/raft.go',
  },
  // The kind of tokens and their options, such as `jwt,priv-key=FILE`.
  publicVariables: ['ETCD_AUTH_TOKEN'],
  images: [
    bitnami('etcd', { movedBy: MOVED_BY }),
    {
      repository: /^(?:coreos|etcd-development)\/etcd$/,
      example: 'quay.io/coreos/etcd:v3.6.4',
      source: 'github.com/etcd-io/etcd, WORKDIR in the Dockerfile of each tag; --data-dir defaults to NAME.etcd there',
      workingDir: '/',
      configuredBy: /--config-file/,
      folders: [{ path: 'default.etcd', movedBy: MOVED_BY, toMove: '--data-dir={path}' }],
      since: {
        '3.4.24': { workingDir: '/var/lib/etcd' },
        '3.5.0': { workingDir: '/' },
        '3.5.7': { workingDir: '/var/lib/etcd' },
      },
    },
    {
      repository: /^etcd$/,
      example: 'registry.k8s.io/etcd:3.5.21-0',
      source: 'the build of Kubernetes, whose working directory is not known here',
      folders: [{ path: '', movedBy: MOVED_BY }],
    },
  ],
};
