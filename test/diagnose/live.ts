/** Builds live objects of a set `db` in the namespace `shop`, for tests that need many of them. */
import { readFileSync } from 'fs';
import { join } from 'path';
import Ajv from 'ajv/dist/2020';
import { type DiagnoseOptions, type Diagnosis, diagnose } from '../../src/diagnose';
import { readLive } from '../../src/input/live';
import type { JsonObject } from '../../src/manifest/json';
import { stableJson } from '../../src/report/json';

const OLD = 'db-6f5b8c7d9f';
export const NEW = 'db-7c9d4b5f6d';

interface PodState {
  readonly revision?: string;
  readonly image?: string;
  readonly started?: string;
  /** The reason why its container waits. */
  readonly waiting?: readonly [reason: string, message: string];
}

const NAMESPACE = 'shop';
const CREATED = '2026-03-02T09:00:00Z';
/** The latest time in the objects, which `diagnose` takes for the present. */
export const NOW = '2026-03-02T10:00:00Z';
const OWNER = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  name: 'db',
  uid: 'uid-db',
  controller: true,
  blockOwnerDeletion: true,
};

export function pod(ordinal: number, state: PodState = {}): JsonObject {
  const { revision = OLD, image = 'server:1.0', started = CREATED, waiting: reason } = state;
  const name = `db-${ordinal}`;
  const ready = reason === undefined;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: NAMESPACE,
      uid: `uid-${name}`,
      creationTimestamp: CREATED,
      labels: { 'app': 'db', 'controller-revision-hash': revision, 'statefulset.kubernetes.io/pod-name': name },
      ownerReferences: [OWNER],
    },
    spec: {
      nodeName: `node-${ordinal}`,
      containers: [{ name: 'server', image, resources: { requests: { cpu: '2' } } }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: `data-${name}` } }],
    },
    status: {
      phase: ready ? 'Running' : 'Pending',
      startTime: started,
      conditions: [
        { type: 'PodScheduled', status: 'True' },
        { type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: CREATED },
      ],
      containerStatuses: [
        {
          name: 'server',
          image,
          ready,
          state: ready ? { running: { startedAt: CREATED } } : { waiting: { reason: reason[0], message: reason[1] } },
        },
      ],
    },
  };
}

/** A pod whose container does not start. */
export const waiting = (ordinal: number, reason: string, message: string, state: PodState = {}): JsonObject =>
  pod(ordinal, { waiting: [reason, message], ...state });

interface SetState {
  readonly spec?: JsonObject;
  /** The revision of the spec, which the controller has seen. */
  readonly revision?: string;
  readonly image?: string;
}

/** The set, with the status that its controller writes. */
function set(pods: readonly JsonObject[], { spec, revision = OLD, image = 'server:1.0' }: SetState = {}): JsonObject {
  const count = (has: string): number => pods.filter((each) => JSON.stringify(each).includes(has)).length;
  const ready = count('"type":"Ready","status":"True"');
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      name: 'db',
      namespace: NAMESPACE,
      uid: 'uid-db',
      generation: 2,
      creationTimestamp: CREATED,
    },
    spec: {
      replicas: 3,
      serviceName: 'db',
      podManagementPolicy: 'OrderedReady',
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      revisionHistoryLimit: 10,
      selector: { matchLabels: { app: 'db' } },
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
      template: {
        metadata: { labels: { app: 'db' } },
        spec: { containers: [{ name: 'server', image, volumeMounts: [{ name: 'data', mountPath: '/data' }] }] },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: {
            accessModes: ['ReadWriteOnce'],
            storageClassName: 'fast',
            resources: { requests: { storage: '10Gi' } },
          },
        },
      ],
      ...spec,
    },
    status: {
      observedGeneration: 2,
      replicas: pods.length,
      readyReplicas: ready,
      availableReplicas: ready,
      updatedReplicas: count(`"controller-revision-hash":"${revision}"`),
      currentReplicas: count(`"controller-revision-hash":"${OLD}"`),
      currentRevision: OLD,
      updateRevision: revision,
      collisionCount: 0,
    },
  };
}

export const claim = (ordinal: number): JsonObject => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    name: `data-db-${ordinal}`,
    namespace: NAMESPACE,
    uid: `uid-data-${ordinal}`,
    creationTimestamp: CREATED,
    finalizers: ['kubernetes.io/pvc-protection'],
  },
  spec: {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'fast',
    volumeName: `pv-${ordinal}`,
    resources: { requests: { storage: '10Gi' } },
  },
  status: { phase: 'Bound' },
});

export const node = (ordinal: number): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: `node-${ordinal}`, uid: `uid-node-${ordinal}`, creationTimestamp: CREATED },
  status: { conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime: NOW, lastTransitionTime: CREATED }] },
});

const revisions = (...names: readonly string[]): JsonObject[] =>
  names.map((name, index) => ({
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: { name, namespace: NAMESPACE, ownerReferences: [OWNER], labels: { app: 'db' } },
    revision: index + 1,
    data: { spec: { template: { name } } },
  }));

export interface ClusterState extends SetState {
  readonly claims: readonly JsonObject[];
  readonly nodes: readonly JsonObject[];
}

export const cluster = (pods: readonly JsonObject[], { claims, nodes, ...state }: ClusterState): JsonObject[] => [
  set(pods, state),
  ...pods,
  ...claims,
  ...nodes,
  ...revisions(OLD, NEW),
];

/** The output of `kubectl get -o json`. */
export const listOf = (items: readonly JsonObject[]): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

export const diagnosisOfText = (text: string, options?: DiagnoseOptions): Diagnosis =>
  diagnose(readLive({ files: [{ path: 'live.json', bytes: Buffer.from(text) }], metadata: [], unread: [] }), options);

export const diagnosisOf = (items: readonly JsonObject[], options?: DiagnoseOptions): Diagnosis =>
  diagnosisOfText(listOf(items), options);

export const SCHEMA = JSON.parse(readFileSync(join(__dirname, '../../docs/reference/diagnosis.schema.json'), 'utf8'));
const validate = new Ajv().compile(SCHEMA);

export function expectValid(diagnosis: Diagnosis): void {
  validate(JSON.parse(stableJson(diagnosis)));
  expect(validate.errors).toBeNull();
}
