import { bitnami } from './bitnami';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

export const MINIO: Engine = {
  name: 'minio',
  imageNames: ['minio'],
  // cluster returns 503 without write quorum; live and ready do not depend on other nodes. mc ready queries cluster.
  source: 'minio/cmd/healthcheck-handler.go; docs.min.io, "Expand a Distributed Deployment": a pool has a fixed size',
  quorum: ALWAYS,
  clientPorts: { client: 9000 },
  keepsData: true,
  // A gateway passes the objects on to another store.
  withoutData: /^\S+ .*\bgateway\s/,
  probes: [
    { matches: /\/minio\/health\/cluster\b/, checksAnswer: true, model: READY_MAJORITY, why: 'it needs write quorum' },
    { matches: /\b(mc ready)\b/, model: READY_MAJORITY, why: 'it needs write quorum' },
    { matches: /\/minio\/health\/(?:live|ready)\b/, model: READY_SELF, why: 'it asks for no other node' },
  ],
  replicates: /https?:\/\//,
  withoutPeers: [
    {
      if: /^\S* (?=.*\bserver\b)(?!.*https?:\/\/).*\s\//,
      why: 'a server that is given directories only has no others',
    },
  ],
  members: {
    names: /(?:^|\s)server\s|^MINIO_VOLUMES$/,
    why: 'a server pool has a fixed size, and a server that is in no pool ends',
    instead: 'the cluster grows by a second pool, which is another argument and a StatefulSet of its own',
  },
  leave: 'mc admin decommission: a pool cannot be made smaller',
  images: [
    bitnami('minio'),
    {
      repository: /^minio\/minio$/,
      example: 'quay.io/minio/minio:RELEASE.2024-08-29T01-40-52Z',
      source: 'docs.min.io, minio server: the directories are its arguments',
      folders: [
        {
          path: '',
          movedBy: ['MINIO_VOLUMES'],
          argument: linear(/\bserver\s+(?:--\S+\s+)*(?:https?:\/\/[^/\s]+)?(\/\S+)/),
        },
      ],
    },
  ],
};
