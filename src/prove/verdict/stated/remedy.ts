/** Searches for the fewest edits with which a refuted guarantee is proved, and nothing else fails. */
import { changesFor, type Edited, type ManifestChange, withChanges } from './changes';
import { decideStated, isRefuted, type StatedRun } from './decide';
import type { Diagnostic } from '../../../manifest/diagnostic';
import { GUARANTEES_ANNOTATION } from '../../../manifest/annotations';
import { type Stated, statedBy, statedText, isSearched } from '../../../manifest/stated';
import { SCENARIOS } from '../../question/scenarios';

const MOST_CHANGES = 4;
/** A report should not wait long for its advice. */
const MOST_STATES = 200_000;
const MOST_WHOLE_RUNS = 6;

const STARTS: Stated = { id: 'stated/starts-from-nothing' };

/** The result of a whole run of `prove` for a StatefulSet. */
export interface WholeRun {
  readonly proved: readonly string[];
  /** Each thing that keeps it from passing, by a key that does not depend on the words of a finding. */
  readonly faults: ReadonlyMap<string, Pick<Diagnostic, 'message' | 'advice'>>;
}

function* combinations(changes: readonly ManifestChange[], size: number): Generator<ManifestChange[]> {
  if (size === 0) return yield [];
  for (const [at, first] of changes.entries()) {
    const later = changes.slice(at + 1).filter(({ field }) => field !== first.field);
    for (const rest of combinations(later, size - 1)) yield [first, ...rest];
  }
}

function conclusionOf(changes: readonly ManifestChange[], { faults }: WholeRun): string {
  if (faults.size > 0) return 'That is enough for this guarantee';
  const isImmutable = changes.some(({ field }) => field === 'podManagementPolicy');
  return isImmutable ? 'The new StatefulSet is proved' : 'With that, it is proved';
}

/** Undefined if each change leaves the guarantee refuted. */
export function remedyFor(
  refuted: Stated,
  written: Edited,
  { query, explorations }: Omit<StatedRun, 'caveats'>,
  proveWhole: (edited: Edited) => WholeRun,
): string | undefined {
  const scenarios = SCENARIOS.map(({ name }) => name);
  const run = {
    explorations,
    caveats: [],
    query: { ...query, scenarios, maxStates: Math.min(query.maxStates, MOST_STATES) },
  };
  const isBroken = (stated: Stated, edited: Edited): boolean => isRefuted(decideStated(stated, edited, run, false));
  const kept = [STARTS, ...statedBy(written.subject.manifest.raw).stated].filter((each) => !isBroken(each, written));
  const offered = changesFor(refuted, written);
  let obstacle: string | undefined;
  let runs = 0;
  for (let size = 1; size <= MOST_CHANGES; size++) {
    for (const changes of combinations(offered, size)) {
      const edited = withChanges(written, changes);
      if (edited === undefined || edited.subject.guards.order === 'unsuitable' || isBroken(refuted, edited)) continue;
      const text = changes.map((change) => change.text).join(', and ');
      const lost = kept.find((each) => isBroken(each, edited));
      if (lost !== undefined) {
        // For a line about outages, its facts say what the cluster lacks if the pods would not start.
        const fields = changes.map(({ field }) => field).join(' and ');
        if (lost !== STARTS || isSearched(refuted.id))
          obstacle ??= `no change that was tried helps: a change of ${fields} would break "${statedText(lost)}". Keep only one of the two`;
        continue;
      }
      if (++runs > MOST_WHOLE_RUNS) return obstacle;
      const [before, after] = [written, edited].map(proveWhole);
      const [, fault] = [...after.faults].find(([key]) => !before.faults.has(key) || key === statedText(refuted)) ?? [];
      if (fault === undefined && after.proved.includes(statedText(refuted)))
        return `${text}. ${conclusionOf(changes, after)}`;
      const next = fault && [fault.message, fault.advice].filter(Boolean).join(': ');
      if (runs === 1)
        obstacle = `no single step is proved to help. If you ${text}, then ${next ?? 'the guarantee is undecided'}`;
    }
  }
  return withoutScaleDown(refuted, written, proveWhole) ?? obstacle;
}

/** No field helps where the order guard lets a scale-down pass. */
function withoutScaleDown(
  refuted: Stated,
  written: Edited,
  proveWhole: (edited: Edited) => WholeRun,
): string | undefined {
  const { problem, manifest } = written.subject;
  const less = { ...refuted, during: refuted.during?.filter((operation) => operation !== 'scale-down') ?? [] };
  if (!problem.orderGuardYields || less.during.length === 0) return undefined;
  const lines = statedBy(manifest.raw).stated.map((each) =>
    statedText(statedText(each) === statedText(refuted) ? less : each),
  );
  const fields = { metadata: { annotations: { [GUARANTEES_ANNOTATION]: lines.join('\n') } } };
  const change = {
    field: 'guarantees',
    text:
      'from Kubernetes 1.38 on, the order guard lets a scale-down pass while a pod is down.' +
      ` Scale down only while all pods are ready, and state "${statedText(less)}"`,
    patches: [{ object: manifest, fields }],
  };
  const after = proveWhole(withChanges(written, [change])!);
  return after.proved.includes(statedText(less)) ? `${change.text}. ${conclusionOf([change], after)}` : undefined;
}
