import { statedScenario } from './stated';
import { isStated } from '../manifest/stated';
import type { Claim, Header, SetFields } from './certificate';
import { smallerSets } from './cutoffs';
import { SCENARIOS, type Undisturbed } from './scenarios';
import type { Problem } from '../cluster/problem';
import { profileOf, stepSwitchesOf } from '../cluster/profile';
import { PLAIN } from '../cluster/reductions';

/** The problem according to the manifest, without any edit, for this number of voters. */
export function undisturbed(header: Header, set: SetFields, voters: number): Undisturbed {
  const { replicas } = set;
  const { honorsMaxUnavailable } = profileOf(header.kubernetes, header.featureGates);
  const deletes = (policy: string | null): boolean => policy === 'Delete' && set.claimTemplates > 0;
  const written = set.maxUnavailable ?? 1;
  return {
    ...stepSwitchesOf(header.kubernetes, header.featureGates),
    slots: replicas,
    replicas,
    peers: replicas,
    voters,
    claims: Math.min(1, set.claimTemplates),
    parallel: set.podManagementPolicy === 'Parallel',
    onDelete: set.updateStrategy === 'OnDelete',
    recreates: set.updateStrategy === 'Recreate',
    noRollingUpdateBlock: set.updateStrategy === 'RollingUpdate' && set.partition === null,
    partition: set.partition ?? 0,
    minReady: set.minReadySeconds > 0,
    whenScaledDelete: deletes(set.whenScaled),
    whenDeletedDelete: deletes(set.whenDeleted),
    noGracePeriod: set.terminationGracePeriodSeconds === 0,
    maxUnavailable: honorsMaxUnavailable ? Number.parseInt(String(written), 10) : 0,
    maxUnavailableIsPercent: honorsMaxUnavailable && typeof written === 'string',
    workQueue: deletes(set.whenScaled),
    leftovers: true,
    settled: true,
    young: false,
    faults: header.faults,
    templates: 1,
    brokenTemplates: 0,
    edits: [],
    freeEdits: false,
    freeCompletion: false,
    nodeFaults: false,
    staleCaches: false,
    staleClaims: false,
    everyStart: false,
    revisionHistoryLimit: 10,
    nodes: false,
    onlyPlacing: false,
    autoscalesFrom: 0,
    autoscalesTo: 0,
    revisions: false,
    reductions: PLAIN,
    orderGuard: set.orderGuard ? true : undefined,
    orderGuardYields: set.orderGuardYields || undefined,
  };
}

/** A counterexample may have fewer faults than allowed. -1 means any number. */
const asFew = (verdict: Claim['verdict'], allowed: number, faults: number): number =>
  verdict === 'REFUTED' && faults >= 0 && (allowed < 0 || faults <= allowed) ? faults : allowed;

/**
 * A counterexample may have fewer replicas: it is about the same manifest, scaled, and the output names the number. A
 * proof needs a cut-off for that.
 */
const asSmall = (verdict: Claim['verdict'], own: number, replicas: number): number =>
  verdict === 'REFUTED' && replicas >= 1 && replicas < own ? replicas : own;

/**
 * The fields in which a problem differs from the problem of the manifest in this scenario, or from the nearest of
 * several possible problems. Undefined for an unknown scenario.
 */
export function differences(header: Header, claim: Claim, problem: Problem): string[] | undefined {
  const { set, scenario, verdict } = claim;
  const { fields } = header.sets[set];
  const known = isStated(claim.guarantee) ? statedScenario(fields, claim, problem) : SCENARIOS.get(scenario);
  if (known === undefined) return undefined;
  // A problem of placing alone has the replicas after a scale-up.
  const initial = problem.onlyPlacing ? problem.peers : problem.replicas;
  const counts = [fields.replicas, asSmall(verdict, fields.replicas, initial)].flatMap(
    (replicas) => known.replicas?.(replicas, header.faults) ?? [replicas],
  );
  const possible = [...counts.map((replicas) => ({ ...fields, replicas })), ...smallerSets(fields, claim, problem)]
    .map((explored) => undisturbed(header, explored, problem.voters))
    .flatMap((base) => known.differs(base, fields, verdict).map((differs): Undisturbed => ({ ...base, ...differs })));
  const found = possible.map((expected) => {
    // A partition beyond the last ordinal is equivalent to one at the last. For a smaller set that grows, this refers
    // to its initial replicas; it has one template only.
    const beyond = expected.replicas < fields.replicas ? expected.replicas : expected.slots;
    const wanted = {
      ...expected,
      faults: asFew(verdict, expected.faults, problem.faults),
      partition: Math.min(expected.partition, beyond),
      // A window without the order guard has more runs, so its proof holds with the guard too.
      ...(verdict === 'PROVED' && expected.everyStart && { orderGuard: undefined, orderGuardYields: undefined }),
    };
    return (Object.keys(wanted) as (keyof Undisturbed)[]).filter(
      (field) => JSON.stringify(problem[field]) !== JSON.stringify(wanted[field]),
    );
  });
  return found.sort((a, b) => a.length - b.length)[0] ?? ['replicas'];
}
