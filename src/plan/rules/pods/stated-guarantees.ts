/** Stated guarantees that a change breaks, removes or adds. */
import { inheritedBy } from './inherited';
import { answerAfter, brokenOnTheWay } from './stated-on-the-way';
import { nearby } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { implies, type Stated, statedBy, statedText } from '../../../manifest/stated';
import { MAX_STATES } from '../../../prove/question/work';
import { isOpen } from '../../../prove/report';
import { acceptedBy } from '../../../prove/verdict/accept';
import type { Explorations } from '../../../prove/verdict/explorations';
import { kindsOf } from '../../../prove/verdict/kinds';
import { proveSet, wholeQuery } from '../../../prove/verdict/set-report';
import { brokenMessage, type StatedResult } from '../../../prove/verdict/stated';
import { mistakesIn } from '../../../prove/verdict/stated/mistakes';
import { type Subject, subjectOf } from '../../../subject';
import { afterPruning } from '../../changes/pod-change';
import type { UnchangedSet, UpdatedSet } from '../../changes/set-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import { ruleFor } from '../rule';

const QUERY = wholeQuery({ faults: 1, maxStates: MAX_STATES, reduces: true });
const kindsFor = perObject((explorations: Explorations) => kindsOf(QUERY, explorations));

const statedOf = ({ manifest }: Subject): readonly Stated[] => statedBy(manifest.raw).stated;
const quoted = (stated: Stated): string => `"${statedText(stated)}"`;
const findingsOf = (results: readonly StatedResult[]) =>
  results.flatMap(({ cells }) => cells.flatMap(({ diagnostic }) => diagnostic ?? []));

/** The answers of `prove` about one version, as its author has written it. */
function proveAmong(
  manifests: Manifests,
  { manifest }: Subject,
  { kubernetes, cluster, explorations }: Pick<Surroundings, 'kubernetes' | 'cluster' | 'explorations'>,
  advises: boolean,
): readonly StatedResult[] {
  const written = nearby(manifests, manifest.namespace).statefulSets.find(({ name }) => name === manifest.name);
  const subject = subjectOf(written ?? manifest, kubernetes, manifests, cluster);
  if (statedOf(subject).length + mistakesIn(subject, manifests).length === 0) return [];
  return proveSet(subject, manifests, QUERY, kindsFor(explorations), {}, [manifests], advises).stated;
}

function undecidedDetails({ stated, cells }: StatedResult): Detail[] {
  const [{ verdict, claim }] = cells.filter(isOpen);
  return [
    detail('stated', `the guarantee ${quoted(stated!)} cannot be decided`),
    detail('why', verdict === 'NOT MODELLED' ? claim : 'the search does not come to an end: prove says more'),
  ];
}

/** New rules move no pod or volume, and a new schedule takes no backup at once. */
function ofThePast(stated: Stated, change: UpdatedSet | UnchangedSet): Detail[] {
  const answer = answerAfter(stated, change);
  if (answer === undefined || answer.verdict === 'holds') return [];
  const isOfBackups = answer.evidence.some(({ name, isAgainst }) => isAgainst && name === 'backups');
  const [crowd] =
    stated.outage === 'zone' || stated.outage === 'node' ? [inheritedBy(change).crowdIn(stated.outage)] : [];
  return [
    detail(
      'stated',
      `the guarantee ${quoted(stated)} ${isOfBackups ? 'holds only after the next backup' : 'is proved only for new pods and volumes'}`,
    ),
    detail('why', (isOfBackups ? undefined : crowd?.why) ?? answer.why),
    isOfBackups
      ? detail('instead', answer.advice!)
      : detail('check', 'with diagnose after the merge where the pods run. It prints the commands that move them'),
  ];
}

export const statedGuarantees = ruleFor(['created', 'updated', 'unchanged'], (change) => {
  const { surroundings, after } = change;
  const before = change.kind === 'created' ? undefined : change.before;
  // A budget or a policy that leaves the manifests no longer helps.
  const results = proveAmong(afterPruning(surroundings), after, surroundings, true);
  const isWhole = results.every(({ verdict }) => verdict === 'proved');
  const earlier = before === undefined || isWhole ? [] : proveAmong(surroundings.before, before, surroundings, false);
  const old = before === undefined ? [] : statedOf(before);
  const acceptances = acceptedBy(after, []).reasons;
  const failedBefore = (line: Stated): boolean =>
    earlier.some(({ stated, verdict }) => verdict !== 'proved' && stated && statedText(stated) === statedText(line));
  const proved = results.flatMap(({ stated, verdict }) => (verdict === 'proved' ? stated! : []));

  const findings = [
    ...findingsOf(results).filter(({ message }) => !findingsOf(earlier).some((known) => known.message === message)),
    ...proved.flatMap((stated) => {
      const broken = change.kind === 'created' ? undefined : brokenOnTheWay(stated, change);
      return broken ? { rule: stated.id, message: `on the way, ${brokenMessage(after, stated)}`, ...broken } : [];
    }),
  ];
  const broken = [
    ...findings
      .filter(({ rule }) => !acceptances.has(rule))
      .flatMap(({ message, reason = '', advice = '' }) => [
        detail('stated', message),
        detail('why', reason),
        detail('instead', advice),
      ]),
    ...results
      .filter(({ stated, verdict }) => verdict === 'undecided' && !failedBefore(stated!))
      .flatMap(undecidedDetails),
  ];
  const lost = old
    .filter((stated) => !implies(statedOf(after), stated))
    .map((stated) =>
      detail('stated', `the guarantee ${quoted(stated)} is removed, so no later change is checked against it`),
    );
  if (broken.length > 0) return breaks('stated', [...broken, ...lost]);
  // The author of the change can write such an annotation, so the reviewer has to read what it lets pass.
  const accepted = findings.flatMap(({ rule, message }) => {
    const reason = acceptances.get(rule)?.accepted;
    if (reason === undefined) return [];
    return [detail('stated', message), detail('why', `an annotation of the StatefulSet accepts that: ${reason}`)];
  });
  const doubts = [
    ...lost,
    ...accepted,
    ...proved.flatMap((stated) => (change.kind === 'created' ? [] : ofThePast(stated, change))),
  ];
  if (doubts.length > 0) return warning('stated', doubts);
  const details = proved
    .filter((stated) => before !== undefined && !implies(old, stated))
    .map((stated) => detail('adds', `the guarantee ${quoted(stated)}, which is proved`));
  return details.length === 0 ? undefined : { rule: 'stated', headline: 'CHANGES', fails: false, details };
});
