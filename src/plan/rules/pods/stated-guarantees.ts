/** Stated guarantees that a change breaks, removes or adds. */
import { GUARANTEES_ANNOTATION } from '../../../manifest/annotations';
import { annotationOf } from '../../../manifest/metadata';
import { nearby } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import { dataFateOf } from '../../../prove/rules/data-fate';
import { conditionsOf } from '../../../prove/summary/conditions';
import { doubtsOf } from '../../../prove/verdict/stated/doubts';
import { implies, type Stated, statedBy, statedText } from '../../../manifest/stated';
import { SCENARIOS } from '../../../prove/question/scenarios';
import { MAX_STATES } from '../../../prove/question/work';
import { isOpen } from '../../../prove/report';
import { proveStated, type StatedResult } from '../../../prove/verdict/stated';
import { acceptedBy } from '../../../prove/verdict/accept';
import { type Subject, subjectOf } from '../../../subject';
import { withRangeOfKeda } from '../../../subject/keda';
import { afterPruning } from '../../changes/pod-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import { ruleFor } from '../rule';

const QUERY = {
  scenarios: SCENARIOS.map(({ name }) => name),
  guarantees: [],
  faults: 1,
  maxStates: MAX_STATES,
  reduces: true,
};

const statedOf = ({ manifest }: Subject): readonly Stated[] => statedBy(manifest.raw).stated;
const quoted = (stated: Stated): string => `"${statedText(stated)}"`;
const findingsOf = (results: readonly StatedResult[]) =>
  results.flatMap(({ cells }) => cells.flatMap(({ diagnostic }) => diagnostic ?? []));
const undecidedOf = (results: readonly StatedResult[]): string[] =>
  results.flatMap(({ stated, cells }) => (stated && cells.some(isOpen) ? quoted(stated) : []));

function proveAmong(
  manifests: Manifests,
  { manifest }: Subject,
  { kubernetes, cluster, explorations }: Surroundings,
): StatedResult[] {
  const written = nearby(manifests, manifest.namespace).statefulSets.find(({ name }) => name === manifest.name);
  const subject = subjectOf(written ?? manifest, kubernetes, manifests, cluster);
  const known = { notPromised: {}, notDecided: subject.notDecided, data: dataFateOf(subject, manifests) };
  const doubtOf = doubtsOf(known, conditionsOf(subject, manifests));
  return proveStated(withRangeOfKeda(subject, manifests), { query: QUERY, explorations }, doubtOf);
}

export const statedGuarantees = ruleFor(['created', 'updated', 'unchanged'], (change) => {
  const { surroundings, after } = change;
  const before = change.kind === 'created' ? undefined : change.before;
  const statesAny = annotationOf(after.manifest.raw, GUARANTEES_ANNOTATION) !== undefined;
  // A budget or a policy that leaves the manifests no longer helps.
  const results = statesAny ? proveAmong(afterPruning(surroundings), after, surroundings) : [];
  const isWhole = results.every(({ statement }) => statement !== undefined);
  const earlier = before === undefined || isWhole ? [] : proveAmong(surroundings.before, before, surroundings);
  const old = before === undefined ? [] : statedOf(before);

  const broken = findingsOf(results)
    .filter(({ rule }) => !acceptedBy(after, []).reasons.has(rule))
    .filter(({ message }) => !findingsOf(earlier).some((known) => known.message === message))
    .flatMap(({ message, reason = '', advice = '' }) => [
      detail('stated', message),
      detail('why', reason),
      detail('instead', advice),
    ]);
  const lost: Detail[] = [
    ...old
      .filter((stated) => !implies(statedOf(after), stated))
      .map((stated) => `the guarantee ${quoted(stated)} is removed, so no later change is checked against it`),
    ...undecidedOf(results)
      .filter((text) => !undecidedOf(earlier).includes(text))
      .map((text) => `the guarantee ${text} cannot be decided; prove says why`),
  ].map((text) => detail('stated', text));
  if (broken.length > 0) return breaks('stated', [...broken, ...lost]);
  if (lost.length > 0) return warning('stated', lost);
  const details = results.flatMap(({ stated, statement }) =>
    before && stated && statement && !implies(old, stated)
      ? detail('adds', `the guarantee ${quoted(stated)}, which is proved`)
      : [],
  );
  return details.length === 0 ? undefined : { rule: 'stated', headline: 'CHANGES', fails: false, details };
});
