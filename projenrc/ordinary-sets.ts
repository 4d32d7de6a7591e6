import { constructVariants } from './construct-variants';
import { READINESS_ANNOTATION } from '../src/manifest/annotations';
import { READINESS_MODELS } from '../src/subject/readiness';

/**
 * The sets whose results come with the package (src/cache/known.ts): combinations of what most public manifests have,
 * and the variants of our constructs. Names, images and resources do not matter (src/subject/traits.ts).
 */
export const ordinarySets = (): readonly OrdinarySet[] => [
  ...[...publicSets(), ...singlePods(), ...largerSets()].map(ordinarySet),
  ...constructVariants(),
  ...OTHER_VERSIONS.flatMap((kubernetes) => publicSets().map((fields) => ({ ...ordinarySet(fields), kubernetes }))),
];

export interface OrdinarySet {
  readonly title: string;
  /** Undefined if the construct refuses these properties. */
  readonly objects: () => readonly object[] | undefined;
  /** @default - the default version */
  readonly kubernetes?: string;
}

const ordinarySet = (fields: Fields): OrdinarySet => ({
  title: JSON.stringify(fields),
  objects: () => objectsOf(fields),
});

/** The newest version of each behaviour that differs from the default: 1.35 is like 1.34, and older ones like 1.33. */
const OTHER_VERSIONS = ['1.38', '1.37', '1.36', '1.33'];

/** The fields of a public manifest that decide its results. */
interface Fields {
  readonly replicas: number;
  readonly claims: number;
  readonly isParallel: boolean;
  /** Whether updateStrategy has only a type: a new pod then gets the revision that status.currentReplicas says. */
  readonly hasBareStrategy: boolean;
  readonly hasBudget: boolean;
  readonly isApart: boolean;
  /** Whether a spread over zones is required. */
  readonly isSpread?: boolean;
  /** The peers that a pod needs to become ready. Usually that shows in its containers. */
  readonly readiness?: string;
  /** Further fields of the spec. */
  readonly more?: object;
}

const BOTH = [false, true];

const ORDINARY: Fields = {
  replicas: 3,
  claims: 1,
  isParallel: false,
  hasBareStrategy: false,
  hasBudget: false,
  isApart: false,
};

const publicSets = (): Fields[] => [
  ...[3, 1, 2].flatMap((replicas) =>
    [1, 0].flatMap((claims) =>
      BOTH.flatMap((isParallel) =>
        BOTH.flatMap((hasBareStrategy) =>
          BOTH.flatMap((hasBudget) =>
            BOTH.map((isApart) => ({ replicas, claims, isParallel, hasBareStrategy, hasBudget, isApart })),
          ),
        ),
      ),
    ),
  ),
  ...READINESS_MODELS.map((readiness) => ({ ...ORDINARY, readiness })),
];

/** From 14 replicas on, the cut-offs give all sizes the same problems (src/prove/question/cutoffs). */
const largerSets = (): Fields[] =>
  Array.from({ length: 12 }, (_, index) => index + 3).flatMap((replicas) =>
    BOTH.flatMap((isParallel) =>
      BOTH.flatMap((isApart) =>
        BOTH.map((isSpread) => ({ ...ORDINARY, hasBudget: true, replicas, isParallel, isApart, isSpread })),
      ),
    ),
  );

const STRATEGIES = [{}, { updateStrategy: { type: 'RollingUpdate' } }, { updateStrategy: { type: 'OnDelete' } }];
const RETENTIONS = ['Retain', 'Delete'];

/**
 * Most of a proof goes into its windows (src/prove/question/window.ts), which are the same for every replica count,
 * budget and partition. So a set of one pod for each combination of the other fields shortens all these proofs.
 */
const singlePods = (): Fields[] =>
  [1, 0].flatMap((claims) =>
    BOTH.flatMap((isParallel) =>
      STRATEGIES.flatMap((strategy) =>
        [0, 10].flatMap((minReadySeconds) =>
          RETENTIONS.flatMap((whenDeleted) =>
            RETENTIONS.map((whenScaled) => {
              const more = {
                ...strategy,
                minReadySeconds,
                persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled },
              };
              return { ...ORDINARY, replicas: 1, claims, isParallel, more };
            }),
          ),
        ),
      ),
    ),
  );

const LABELS = { app: 'db' };
const SELECTOR = { matchLabels: LABELS };
const OVER_ZONES = {
  maxSkew: 1,
  topologyKey: 'topology.kubernetes.io/zone',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: SELECTOR,
};

function objectsOf(fields: Fields): object[] {
  const { replicas, claims, isParallel, hasBareStrategy, hasBudget, isApart, isSpread, readiness, more } = fields;
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: SELECTOR };
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  const spec = {
    serviceName: 'db',
    replicas,
    selector: SELECTOR,
    ...(isParallel ? { podManagementPolicy: 'Parallel' } : {}),
    ...(hasBareStrategy ? { updateStrategy: { type: 'RollingUpdate' } } : {}),
    template: {
      metadata: { labels: LABELS },
      spec: {
        containers: [{ name: 'db', image: 'example.com/db:1' }],
        ...(isApart ? { affinity } : {}),
        ...(isSpread ? { topologySpreadConstraints: [OVER_ZONES] } : {}),
      },
    },
    ...(claims === 0 ? {} : { volumeClaimTemplates: [claim] }),
    ...more,
  };
  const annotations = readiness === undefined ? {} : { [READINESS_ANNOTATION]: readiness };
  const service = { clusterIP: 'None', selector: LABELS, ports: [{ port: 80 }] };
  const budget = { maxUnavailable: 1, selector: SELECTOR };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name: 'db' }, spec: service },
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db', annotations }, spec },
    ...(hasBudget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'db' }, spec: budget }]
      : []),
  ];
}
