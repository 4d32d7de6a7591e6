import { looksAtAnswer, probeText } from './probe';
import { refinedModel } from './refined';
import { endlessWait, type Wait } from './waits';
import {
  type ReadinessModel,
  READY_MAJORITY,
  READY_NEVER,
  READY_ORDINAL_0,
  READY_PEERS,
  READY_PREDECESSOR,
  READY_SELF,
} from '../../cluster/problem';
import { type Engine, engineOf } from '../../images';
import { containerText } from '../../images/container';
import type { ProbeRow } from '../../images/engine';
import { holds } from '../../images/fact';
import { QUORUM_ANNOTATION, READINESS_ANNOTATION, FAILOVER_ANNOTATION } from '../../manifest/annotations';
import type { Container } from '../../manifest/api/types';
import { NO_OBJECTS } from '../../manifest/nearby';
import type { ManifestObject, Manifests, StatefulSet } from '../../manifest/objects';
import { maskText } from '../../manifest/secrets/free-text';
import { linear } from '../../manifest/linear';

export interface Readiness {
  readonly model: ReadinessModel;
  /** The model's name and its source: `majority (from the annotation)`. */
  readonly text: string;
  /** Whether pods look up their peers in DNS before they are ready, rather than by address or not at all. */
  readonly peersByName: boolean;
  /** The wait that keeps its pods from ever becoming ready, if there is one. */
  readonly wait?: Wait;
  /** Present if releases up to 1.4.0 took READY_PEERS instead, as their tokens still do. */
  readonly isRefined?: true;
  /** Present if a probe could need other pods, and nothing says whether it does. */
  readonly isGuessed?: true;
  /** The value of an annotation that is not a known model. */
  readonly unknown?: string;
}

/** The models by how much they need other members, the least first. A pod is ready when all of its probes succeed. */
const MODELS: readonly (readonly [name: string, model: ReadinessModel])[] = [
  ['self', READY_SELF],
  ['ordinal-0', READY_ORDINAL_0],
  ['predecessor', READY_PREDECESSOR],
  ['peers-of-last-run', READY_PEERS],
  ['majority', READY_MAJORITY],
];
export const READINESS_MODELS = MODELS.map(([name]) => name);

/** One condition of readiness, and its source. */
interface Need {
  readonly model: ReadinessModel;
  readonly why: string;
  readonly byAddress?: true;
  readonly isGuessed?: boolean;
}

/** Quotes what the probe does. */
function describeProbe(text: string, { matches: asks }: ProbeRow): string {
  if (text.startsWith('tcp ')) return `connects to port ${text.slice('tcp '.length)}`;
  const [all, ...captured] = asks.exec(text)!;
  return `asks ${maskText(captured.find((candidate) => candidate !== undefined) ?? all)}`;
}

/** The first row that matches a probe. */
export const rowFor = (engine: Engine, { image = '' }: Container, text: string): ProbeRow | undefined =>
  engine.probes?.find(
    (row) =>
      row.matches.test(text) &&
      (row.image === undefined || row.image.test(image)) &&
      (row.checksAnswer === undefined || looksAtAnswer(text)),
  );

/** Why the replicas of a set do not vote with each other, if they do not. */
const whyWithoutPeers = ({ withoutPeers = [] }: Engine, { spec }: StatefulSet, container: Container) =>
  withoutPeers.find(
    (row) =>
      holds(row, containerText(container)) && !(row.unlessClaims && (spec.volumeClaimTemplates ?? []).length > 0),
  )?.why;

/** The other members that one probe of a known engine needs. */
function probeNeed(engine: Engine, set: StatefulSet, container: Container, which: string, text: string): Need {
  const probe = `the ${which} of ${engine.name}`;
  const row = rowFor(engine, container, text);
  if (row === undefined) {
    return {
      model: READY_SELF,
      isGuessed: !text.startsWith('tcp '),
      why: text.startsWith('tcp ')
        ? `${probe} only connects to port ${text.slice('tcp '.length)}`
        : `${probe} is not known to ask for others`,
    };
  }
  const withoutPeers = row.model === READY_SELF ? undefined : whyWithoutPeers(engine, set, container);
  const action = `${probe} ${describeProbe(text, row)}`;
  if (withoutPeers !== undefined) return { model: READY_SELF, why: `${action}: ${withoutPeers}` };
  return { model: row.model, why: `${action}: ${row.why}`, byAddress: engine.byAddress };
}

/**
 * The startup probe counts as well, because the readiness probe only runs after it has succeeded (kubelet,
 * prober/worker.go).
 */
function containerNeeds(set: StatefulSet, container: Container): Need[] {
  const engine = engineOf(container);
  if (engine?.probes === undefined) return [];
  const { readinessProbe, startupProbe } = container;
  const needs: Need[] = [];
  if (readinessProbe) needs.push(probeNeed(engine, set, container, 'probe', probeText(readinessProbe, container)));
  if (startupProbe) needs.push(probeNeed(engine, set, container, 'startup probe', probeText(startupProbe, container)));
  if (needs.length > 0) return needs;
  return [{ model: READY_SELF, why: `${engine.name} is not probed: it is ready when it runs` }];
}

/**
 * Init containers that copy data from another pod, as in the MySQL tutorial of kubernetes.io (from
 * `mysql-$(($ordinal-1)).mysql`), or by pg_basebackup from ordinal 0. A simplification: the model also waits where a
 * pod already has its data.
 */
function copyNeeds({ metadata, spec }: StatefulSet): Need[] {
  const below = new RegExp(`\\b${metadata.name}-\\$\\(\\(\\s*\\$?\\{?\\w+\\}?\\s*-\\s*1\\s*\\)\\)`);
  const first = linear(new RegExp(`\\bpg_basebackup\\b[^]*\\b${metadata.name}-0\\b`));
  return (spec.template.spec.initContainers ?? []).flatMap(({ name, command = [], args = [] }): Need[] => {
    const script = [...command, ...args].join(' ');
    if (below.test(script)) {
      return [{ model: READY_PREDECESSOR, why: `its init container ${name} copies from the ordinal below` }];
    }
    if (!first.test(script)) return [];
    return [{ model: READY_ORDINAL_0, why: `its init container ${name} copies from ordinal 0` }];
  });
}

const NOTHING: Need = { model: READY_SELF, why: 'nothing says otherwise' };
const rankOf = ({ model }: Need): number => MODELS.findIndex(([, each]) => each === model);

/** The readiness model: from the annotation, else from the images and their probes, else independent of other pods. */
export function readinessOf(set: ManifestObject<StatefulSet>, manifests: Manifests = NO_OBJECTS): Readiness {
  const wait = endlessWait({ set, manifests });
  if (wait !== undefined) {
    const text = `never (its container ${wait.container} waits for ${wait.name})`;
    return { model: READY_NEVER, text, peersByName: false, wait };
  }
  const annotated = set.object.metadata.annotations?.[READINESS_ANNOTATION];
  const known = MODELS.find(([name]) => name === annotated);
  const refined = known?.[1] === READY_PEERS ? refinedModel(set) : undefined;
  if (refined !== undefined) return { ...refined, peersByName: true, isRefined: true };
  if (known !== undefined) {
    return { model: known[1], text: `${known[0]} (from the annotation)`, peersByName: known[1] !== READY_SELF };
  }
  const needs = [
    ...set.object.spec.template.spec.containers.flatMap((container) => containerNeeds(set.object, container)),
    ...copyNeeds(set.object),
  ];
  const isProbed = set.object.spec.template.spec.containers.some(
    ({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe,
  );
  const need = needs.reduce((most, each) => (rankOf(each) > rankOf(most) ? each : most), needs[0] ?? NOTHING);
  return {
    model: need.model,
    text: `${MODELS[rankOf(need)][0]} (${need.why})`,
    peersByName: need.model !== READY_SELF && need.byAddress === undefined,
    unknown: annotated,
    ...((need.isGuessed || (need === NOTHING && isProbed)) && { isGuessed: true }),
  };
}

const annotatedQuorum = ({ metadata }: StatefulSet): RegExpExecArray | null =>
  /^majority(?:-of-first-([1-9]\d*))?$/.exec(metadata.annotations?.[QUORUM_ANNOTATION] ?? '');

/** How many replicas vote, where only the first ones do; else 0. */
export function votersOf(set: StatefulSet): number {
  const first = Number(annotatedQuorum(set)?.[1] ?? 0);
  return first < set.spec.replicas ? first : 0;
}

/**
 * The number of members of which a majority must stay ready for writes: the first ones where the annotation says so,
 * else all replicas, where the annotation, the readiness model or the image shows that they vote. Undefined for a
 * single replica, and where it depends on the stored data (Cassandra's replication factor).
 */
export function quorumOf({ object }: ManifestObject<StatefulSet>, { model }: Readiness): number | undefined {
  const { replicas, template } = object.spec;
  const votes = (container: Container): boolean => {
    const engine = engineOf(container);
    return (
      engine?.quorum !== undefined &&
      holds(engine.quorum, containerText(container)) &&
      whyWithoutPeers(engine, object, container) === undefined
    );
  };
  const isDeclared = object.metadata.annotations?.[FAILOVER_ANNOTATION] === 'majority';
  const areMembers = isDeclared || annotatedQuorum(object) !== null || model === READY_MAJORITY;
  if (!(replicas > 1) || (!areMembers && !template.spec.containers.some(votes))) return undefined;
  return votersOf(object) || replicas;
}
