/** The guarantees that a search decides: the verdict of `prove` for the live objects, and what the pods show now. */
import { allOf, broken, type Check, holds, lacks, type Promiser, unknown } from './check';
import { runningOf } from './placement';
import { plural } from '../../base/format';
import { perObject } from '../../manifest/per-object';
import { type Stated, statedText } from '../../manifest/stated';
import { claimNames, podSpec } from '../../manifest/workloads';
import type { Explorer } from '../../prove/question/explorer';
import { MAX_STATES } from '../../prove/question/work';
import { isOpen } from '../../prove/report';
import { explorationsBy } from '../../prove/verdict/explorations';
import { type Kinds, kindsOf } from '../../prove/verdict/kinds';
import { proveSet, wholeQuery } from '../../prove/verdict/set-report';
import type { StatedResult } from '../../prove/verdict/stated';
import { type Subject, subjectOf } from '../../subject';
import { namesText } from '../causes/advice';
import { listsAll, listsPolicies } from '../live/listing';
import { isTerminating } from '../live/metadata';

const QUERY = wholeQuery({ faults: 1, maxStates: MAX_STATES, reduces: true });

/** The StatefulSets of one diagnosis share their searches. */
export const searchesBy = (explorer: Explorer): Kinds =>
  kindsOf(
    QUERY,
    explorationsBy(explorer, () => undefined),
  );

const prove = ({ kinds, manifests }: Promiser, subject: Subject): readonly StatedResult[] =>
  proveSet(subject, manifests, QUERY, kinds, {}, [manifests]).stated;

const asShown = perObject((set: Promiser) => prove(set, set.subject));

const withPolicies = perObject((set: Promiser) => {
  const { manifest, kubernetes, cluster } = set.subject;
  return prove(set, subjectOf(manifest, kubernetes, set.manifests, { ...cluster, hasGuardPolicies: true }));
});

function checkIn(results: readonly StatedResult[], line: Stated): Check {
  const result = results.find(({ stated }) => stated && statedText(stated) === statedText(line));
  if (result === undefined) return unknown('no stated guarantee is checked until the annotation is corrected');
  if (result.verdict === 'proved') return holds('proved for the live objects');
  const [finding] = result.cells.flatMap(({ diagnostic }) => diagnostic ?? []);
  if (result.verdict === 'refuted')
    return broken(finding.reason ?? '', finding.advice ? [{ words: finding.advice }] : []);
  const open = result.cells.find(isOpen);
  return unknown(open?.verdict === 'NOT MODELLED' ? open.claim : 'the search does not come to an end: prove says more');
}

export const provedCheck = (stated: Stated, set: Promiser): Check => checkIn(asShown(set), stated);

export function searchedCheck(stated: Stated, set: Promiser): Check {
  return allOf(
    tooFewReady(stated, set),
    deletedClaims(stated, set),
    lackingKinds(stated, set) ?? withOrWithoutGuard(stated, set),
  );
}

function withOrWithoutGuard(stated: Stated, set: Promiser): Check {
  const check = provedCheck(stated, set);
  if (check.verdict === 'holds' || set.subject.guards.order !== 'no policies') return check;
  const guarded = checkIn(withPolicies(set), stated);
  if (guarded.verdict !== 'holds') return guarded;
  if (!listsPolicies(set.live))
    return unknown('it needs the order guard, and the input does not show the admission policies');
  return check.verdict === 'broken' ? broken(`it needs the order guard, which is not in force: ${check.why}`) : check;
}

function lackingKinds({ id, during = [] }: Stated, { live }: Promiser): Check | undefined {
  if (during.includes('drain') && !listsAll(live, 'PodDisruptionBudget')) return lacks('PodDisruptionBudgets');
  if (id === 'stated/keeps-volumes' && !listsAll(live, 'PersistentVolumeClaim')) return lacks('PVCs');
  if (id !== 'stated/starts-from-nothing') return undefined;
  if (!listsAll(live, 'Service')) return lacks('Services');
  return live.ofKind('Node').length === 0 ? lacks('nodes') : undefined;
}

function tooFewReady({ id, pods = 0 }: Stated, set: Promiser): Check | undefined {
  const { name, replicas } = set.subject;
  const ready = runningOf(set).servers.length;
  if (id !== 'stated/at-least-ready' || ready >= pods || replicas < pods) return undefined;
  return broken(`${ready} of ${plural(replicas, 'pod')} ${ready === 1 ? 'is' : 'are'} ready now`, [
    { words: `repair the pods of ${name} that are not ready` },
  ]);
}

function deletedClaims({ id }: Stated, { live, workload }: Promiser): Check | undefined {
  if (id !== 'stated/keeps-volumes') return undefined;
  const deleted = workload.pods
    .flatMap((pod) => claimNames(podSpec(pod)))
    .filter((name) => isTerminating(live.find('PersistentVolumeClaim', name, workload.namespace) ?? {}));
  return deleted.length === 0
    ? undefined
    : broken(`${namesText(deleted)} ${deleted.length === 1 ? 'was' : 'were'} deleted`);
}
