/** One verdict for each stated line, from the verified statements, from counting, and from the recorded caveats. */
import type { Certificate, CertifiedSet, Claim } from './certificate';
import { undisturbed } from './expected';
import { objectionToFigures } from './stated-figures';
import { type Need, NEEDS, type Sized } from './stated-needs';
import { EDIT_DRAIN_ANY_NODE, type Problem } from '../cluster/problem';
import { isSearched, readStated, type Stated, statedText } from '../manifest/stated';

export interface StatedVerdict {
  readonly set: number;
  readonly stated: Stated;
  /** `left out`: the certificate has nothing about it, as after `--guarantee`. */
  readonly verdict: 'PROVED' | 'REFUTED' | 'undecided' | 'left out';
  readonly why?: string;
  /** The scenarios that need no states. */
  readonly counted: readonly string[];
}

/** A verified statement with its problem. */
interface Evidence extends Claim {
  readonly problem: Problem;
}

function sizesOf(
  certificate: Certificate,
  { fields, quorum }: CertifiedSet,
  { id, pods }: Stated,
  trusted: Problem,
): Sized[] {
  const { replicas, minReplicas, maxReplicas } = fields;
  const other = pods === undefined ? null : id === 'stated/updates-at-most' ? maxReplicas : minReplicas;
  const { budget, budgetAmount, readiness, voters } = trusted;
  return [...new Set([replicas, other ?? replicas].map((size) => Math.max(1, size)))].map((size) => ({
    ...undisturbed(certificate, { ...fields, replicas: size }, voters),
    budget,
    budgetAmount,
    readiness,
    quorum,
    minReplicas,
  }));
}

function isShown(
  { scenario, beside }: Need,
  { pods }: Stated,
  { replicas }: Sized,
  proofs: readonly Evidence[],
): boolean {
  const fitting = proofs.filter(
    ({ scenario: name, problem }) =>
      name === scenario && (pods === undefined || (problem.statedPods === pods && problem.replicas === replicas)),
  );
  const others = ({ problem }: Evidence) => problem.edits.filter(({ kind }) => kind !== EDIT_DRAIN_ANY_NODE);
  if (beside === undefined) return fitting.some((each) => scenario !== 'drain-each-node' || others(each).length === 0);
  return [0, -1].every((at) => fitting.some(({ problem }) => problem.edits.at(at)!.kind === beside));
}

function caveatOn(stated: Stated, { caveats = [] }: CertifiedSet): string | undefined {
  const names = [
    stated.id,
    statedText(stated),
    ...(stated.during ?? []).map((operation) => `${operation} ${stated.id}`),
  ];
  const caveat = caveats.find(({ claims }) => claims.some((claim) => names.includes(claim)));
  return caveat && `${caveat.effect === 'condition' ? 'it holds only if ' : ''}${caveat.words}`;
}

function directVerdict(
  stated: Stated,
  certified: CertifiedSet,
  trusted: Problem | undefined,
): Pick<StatedVerdict, 'verdict' | 'why'> {
  const answer = certified.direct?.find(({ line }) => line === statedText(stated));
  if (answer === undefined) return { verdict: 'left out' };
  const why =
    caveatOn(stated, certified) ??
    (answer.figures && trusted ? objectionToFigures(stated, answer.figures, certified, trusted) : 'it has no proof');
  return why === undefined ? { verdict: 'PROVED' } : { verdict: 'undecided', why };
}

/**
 * @param verified the statements that hold
 * @param strangerOf another workload that a budget of the set counts, if the manifests are given
 */
export function statedVerdicts(
  certificate: Certificate,
  verified: readonly Claim[],
  strangerOf: (set: CertifiedSet) => string | undefined,
): StatedVerdict[] {
  const { problems, proofs, runs } = certificate;
  const withProblem = (claim: Claim): Evidence => ({
    ...claim,
    problem: problems[(claim.proof === undefined ? runs[claim.run!] : proofs[claim.proof]).problem],
  });
  return certificate.sets.flatMap((certified, set) => {
    const lines = readStated(certified.fields.stated ?? '').stated;
    if (lines.length === 0) return [];
    const evidence = verified.filter((claim) => claim.set === set).map(withProblem);
    // A cut-off may have another budget, or pods that need no others.
    const { replicas } = certified.fields;
    const trusted = evidence.find(
      ({ problem, scenario }) => problem.replicas === replicas || (!problem.nodes && scenario === 'roll-image'),
    )?.problem;
    return lines.map((stated): StatedVerdict => {
      const { id } = stated;
      const about = { set, stated, counted: [] };
      if (!isSearched(id)) return { ...about, ...directVerdict(stated, certified, trusted) };
      const own = evidence.filter(({ guarantee }) => guarantee === id);
      const sizes = trusted === undefined ? [] : sizesOf(certificate, certified, stated, trusted);
      const needs = sizes.flatMap((size) => NEEDS[id](stated, size).map((need) => ({ ...need, size })));
      const proved = own.filter(({ verdict }) => verdict === 'PROVED');
      const missing = needs.filter((need) => !need.isCounted && !isShown(need, stated, need.size, proved));
      const isRefuted = own.some(
        ({ verdict, scenario }) =>
          verdict === 'REFUTED' && (sizes.length === 0 || missing.some((need) => need.scenario === scenario)),
      );
      if (isRefuted) return { ...about, verdict: 'REFUTED' };
      const why = caveatOn(stated, certified) ?? (stated.during?.includes('drain') ? strangerOf(certified) : undefined);
      if (why !== undefined) return { ...about, verdict: 'undecided', why };
      const namesOf = (some: readonly Need[]): string[] => [...new Set(some.map(({ scenario }) => scenario))];
      if (needs.length > 0 && missing.length === 0)
        return { ...about, verdict: 'PROVED', counted: namesOf(needs.filter(({ isCounted }) => isCounted)) };
      if (own.length === 0) return { ...about, verdict: 'left out' };
      return {
        ...about,
        verdict: 'undecided',
        why: `it has no proof for ${namesOf(missing).join(', ') || 'all replicas'}`,
      };
    });
  });
}
