/** A plain StatefulSet that states what it may lose, with its nodes. */
import { read } from './manifests';
import { ANNOTATION } from './stating';
import { prove } from '../../src/prove';
import { textOf } from '../guards/program';

export const [HOSTNAME, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];
const labelSelector = { matchLabels: { app: 'db' } };

export const apart = (topologyKey: string) => ({
  affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector }] } },
});
export const constraint = (topologyKey: string, more: object = {}) => ({
  topologyKey,
  maxSkew: 1,
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector,
  ...more,
});
export const spread = (topologyKey: string, more: object = {}) => ({
  topologySpreadConstraints: [constraint(topologyKey, more)],
});

export interface Sample {
  replicas?: number;
  pod?: object;
  spec?: object;
  readiness?: string;
  /** The author's declaration. By default, the members fail over, by a majority if readiness needs one. */
  failover?: string;
  /** Replaces fields of the container. */
  server?: object;
  budget?: object;
  /** One letter for each node: its zone. */
  zones?: string;
  others?: object[];
}

export function sample(lines: string, options: Sample = {}): string {
  const {
    replicas = 3,
    pod,
    spec,
    readiness = 'self',
    failover = { majority: 'majority', self: 'any-member' }[readiness] ?? '',
    server,
    budget = { maxUnavailable: 1 },
    zones = '',
    others = [],
  } = options;
  const metadata = { name: 'db', namespace: 'shop' };
  const container = {
    name: 'db',
    image: 'registry.example/db:1.0',
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    ...server,
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return textOf([
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: 'None', publishNotReadyAddresses: true, selector: { app: 'db' }, ports: [{ port: 7000 }] },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: {
        ...metadata,
        annotations: {
          [ANNOTATION]: lines,
          'cdk8s-stateful/readiness': readiness,
          ...(failover && { 'cdk8s-stateful/failover': failover }),
        },
      },
      spec: {
        serviceName: 'db',
        replicas,
        selector: labelSelector,
        template: { metadata: { labels: { app: 'db' } }, spec: { containers: [container], ...pod } },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
        ...spec,
      },
    },
    { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector: labelSelector, ...budget } },
    ...[...zones].map((zone, at) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name: `n${at}`, labels: { [HOSTNAME]: `n${at}`, ...(zone !== '-' && { [ZONE]: zone }) } },
    })),
    ...others,
  ]);
}

/** The verdict of the only stated line, with the words that its user reads. */
export function answerIn(yaml: string): string {
  const [{ cells, summary }] = prove(read(yaml)).sets;
  const own = cells.filter(({ guarantee }) => guarantee.startsWith('stated/'));
  const refuted = own.find(({ verdict }) => verdict === 'REFUTED')?.diagnostic;
  if (refuted) return `breaks: ${refuted.reason}. ${refuted.advice}`;
  const tick = summary?.statements.find(({ topic, status }) => topic === 'stated' && status === 'proved');
  return tick ? `holds: ${tick.detail ?? 'in any cluster'}` : `undecided: ${own.at(-1)?.claim}`;
}
