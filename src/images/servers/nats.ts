import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

export const NATS: Engine = {
  name: 'nats',
  imageNames: ['nats', 'nats-server'],
  // With js-enabled-only, healthz returns before it checks the meta leader, from 2.11 on also with js-server-only;
  // js-meta-only checks only that.
  source: 'nats-server v2.9.25 to v2.14.2, server/monitor.go: healthz; nats-io/k8s issue 622; nats-docker: EXPOSE',
  quorum: ALWAYS,
  clientPorts: { client: 4222, monitor: 8222 },
  memberPorts: { cluster: 6222 },
  // JetStream is taken to be on if there is a claim or an option for it. Configuration files are not read.
  withoutPeers: [
    {
      unless: /^.* (?:-js|--jetstream|-sd|--store_dir)\b/,
      unlessClaims: true,
      why: 'without JetStream there is no leader to ask for',
    },
  ],
  probes: [
    {
      matches: linear(/\/healthz\?\S*js-server-only=(?:true|1)\b/),
      image: /:v?2\.(?:\d|10)\b/,
      checksAnswer: true,
      model: READY_MAJORITY,
      why: 'before 2.11 that too needs the meta leader of JetStream',
    },
    {
      matches: linear(/\/healthz\?\S*js-(?:server-only|enabled-only|enabled)=(?:true|1)\b/),
      model: READY_SELF,
      why: 'it does not ask for the meta leader',
    },
    {
      matches: /\/healthz(?![\w-])\S*/,
      checksAnswer: true,
      model: READY_MAJORITY,
      why: 'it needs the meta leader of JetStream',
    },
  ],
  memberId: {
    settings: ['--name', '--server_name', 'server_name'],
    if: /jetstream|-js\b/,
    from: 'name',
    why: 'the servers of a JetStream cluster refuse a route to a server with their own name',
    source: 'nats-server v2.14.2, server/route.go: "Remote server has a duplicate name"',
  },
  leave: 'nats server raft peer-remove, one by one',
};
