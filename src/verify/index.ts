import { objectionTo } from './behaviour';
import { type Certificate, type Claim, type States, readCertificate } from './certificate';
import { type Shown, shownBy } from './closure';
import { countObjection } from './cutoffs';
import { ENDS } from './ends';
import { differences } from './expected';
import { describesCluster, type Digest, otherFields, otherObjects, strangerOf } from './manifests';
import { PROPERTIES } from './properties';
import { BrokenCertificate } from './shape';
import { type StatedVerdict, statedVerdicts } from './stated-verdicts';
import { releaseIn } from '../kubernetes/version';
import type { WrittenManifests } from '../manifest/objects';

export { BrokenCertificate };
export { CERTIFICATE_VERSION } from './certificate';

/** The result for a statement: confirmed, disproved, or unknown to this checker. */
export type Found = 'verified' | 'wrong' | 'not verified';

export interface VerifiedClaim extends Claim {
  readonly found: Found;
  /** The reason if it is not verified. */
  readonly why?: string;
  /** The number of states in its proof, or of steps in its run. */
  readonly extent: number;
  /** The number of replicas in its run, if it is smaller than the set's. */
  readonly replicas?: number;
}

export interface Verification {
  readonly certificate: Certificate;
  readonly claims: readonly VerifiedClaim[];
  /** One for each line that a StatefulSet states. */
  readonly stated: readonly StatedVerdict[];
  /** Differences from the given manifests. Absent if none were given. */
  readonly otherwise?: readonly string[];
  /** Present if the proof or the manifests have nodes or volumes of which the certificate has no digest. */
  readonly lacksCluster?: true;
  /** StatefulSets without any statement, such as the StatefulSets of another shard. */
  readonly unclaimed: readonly string[];
  /** 0 every statement holds, 1 something is wrong, 3 something is not verified or is undecided, or a set has no statement. */
  readonly exitCode: number;
}

type Judged = Pick<VerifiedClaim, 'found' | 'why'>;
const VERIFIED: Judged = { found: 'verified' };
const wrong = (why: string): Judged => ({ found: 'wrong', why });
const unknown = (why: string): Judged => ({ found: 'not verified', why });

function provedBy(shown: Shown, { ranks }: States, { guarantee }: Claim): Judged {
  if (shown.wrong !== undefined) return wrong(shown.wrong);
  if (PROPERTIES.has(guarantee)) {
    if (shown.broken.has(guarantee)) return wrong('a step breaks it');
    return shown.tested.has(guarantee) ? VERIFIED : wrong('no step tests it');
  }
  if (ranks === undefined) return unknown('it does not show that runs come to a good end');
  if (shown.noProgress !== undefined) return wrong(shown.noProgress);
  return shown.completes ? VERIFIED : wrong('no run comes to a good end');
}

/** The evidence for a statement: exactly one proof or run. */
function evidenceOf(
  { proofs, runs }: Certificate,
  { verdict, proof, run }: Claim,
): { readonly problem: number; readonly extent: number } | undefined {
  if (verdict === 'PROVED') {
    return proof === undefined || run !== undefined ? undefined : { ...proofs[proof], extent: proofs[proof].states };
  }
  return run === undefined || proof !== undefined ? undefined : { ...runs[run], extent: runs[run].steps };
}

/** A run with fewer replicas is about the scaled set, which the output must say. */
function fewerReplicas({ problems, runs, sets }: Certificate, { set, run }: Claim): Pick<VerifiedClaim, 'replicas'> {
  if (run === undefined) return {};
  const { replicas } = problems[runs[run].problem];
  return replicas < sets[set].fields.replicas ? { replicas } : {};
}

/** Objections to a statement that do not need its states. */
function objectionBefore(certificate: Certificate, claim: Claim): Judged | undefined {
  const evidence = evidenceOf(certificate, claim);
  if (evidence === undefined) return wrong(`the certificate has no evidence that it is ${claim.verdict}`);
  if (!PROPERTIES.has(claim.guarantee) && !ENDS.has(claim.guarantee)) {
    return unknown('this checker does not know the guarantee');
  }
  const problem = certificate.problems[evidence.problem];
  const miscounted = countObjection(certificate.sets[claim.set].fields, claim, problem);
  if (miscounted !== undefined) return wrong(miscounted);
  const differing = differences(certificate, claim, problem);
  if (differing === undefined) return unknown('this checker does not know the scenario');
  return differing.length === 0
    ? undefined
    : wrong(`its problem is not the problem of the manifest in this scenario: ${differing.join(', ')}`);
}

function refutedBy({ problems, runs, behaviours }: Certificate, run: number, { guarantee }: Claim): Judged {
  const flaw = objectionTo(problems[runs[run].problem], behaviours[run], guarantee);
  return flaw === undefined ? VERIFIED : wrong(flaw);
}

/**
 * Checks a certificate independently of the prover: each problem must follow from its manifest and scenario, the states
 * of a proof must be all reachable ones without a violation, and each run of a refutation must be one of the model.
 *
 * @param manifests the manifests to compare with the certificate
 * @throws BrokenCertificate if the content is not a certificate
 */
export function verify(content: Uint8Array, sha256: Digest, manifests?: WrittenManifests): Verification {
  const certificate = readCertificate(content);
  // `prove` writes the version that it modelled, so an unknown one was written by a later release.
  const release = releaseIn(certificate.kubernetes);
  if (release === undefined || release.takenFor !== undefined) {
    throw new BrokenCertificate(`it is about Kubernetes ${certificate.kubernetes}, which is not known`);
  }
  const objections = certificate.claims.map((claim) => objectionBefore(certificate, claim));
  // Each proof is visited once, for all of its statements.
  const shown = certificate.proofs.map(({ problem }, proof) => {
    const claimed = certificate.claims.filter(
      (claim, number) => claim.proof === proof && objections[number] === undefined,
    );
    const properties = new Set(claimed.map(({ guarantee }) => guarantee).filter((id) => PROPERTIES.has(id)));
    return claimed.length === 0
      ? undefined
      : shownBy(certificate.problems[problem], certificate.states[proof], properties);
  });
  const judge = (claim: Claim): Judged =>
    claim.proof === undefined
      ? refutedBy(certificate, claim.run!, claim)
      : provedBy(shown[claim.proof]!, certificate.states[claim.proof], claim);
  const claims = certificate.claims.map((claim, number): VerifiedClaim => ({
    ...claim,
    ...(objections[number] ?? judge(claim)),
    extent: evidenceOf(certificate, claim)?.extent ?? 0,
    ...fewerReplicas(certificate, claim),
  }));
  const otherwise =
    manifests === undefined
      ? undefined
      : [...otherObjects(certificate, manifests, sha256), ...otherFields(certificate, manifests)];
  const unclaimed = unclaimedSets(certificate);
  const verified = claims.filter(({ found }) => found === 'verified');
  const stated = statedVerdicts(certificate, verified, (set) => manifests && strangerOf(set, manifests));
  const isOpen = unclaimed.length > 0 || stated.some(({ verdict }) => verdict === 'undecided');
  return {
    certificate,
    claims,
    stated,
    unclaimed,
    ...((certificate.hasProfile ?? manifests?.others.some(describesCluster)) && { lacksCluster: true }),
    ...(otherwise === undefined ? {} : { otherwise }),
    exitCode: exitCodeOf(claims, otherwise ?? [], isOpen),
  };
}

/** Sets without a statement must be named, or they would seem to be verified. */
function unclaimedSets({ objects, sets, claims }: Certificate): string[] {
  const claimed = new Set(claims.map(({ set }) => `${sets[set].namespace}/${sets[set].name}`));
  return objects
    .filter(({ kind }) => kind === 'StatefulSet')
    .map(({ namespace, name }) => `${namespace}/${name}`)
    .filter((name) => !claimed.has(name));
}

function exitCodeOf(claims: readonly VerifiedClaim[], otherwise: readonly string[], isOpen: boolean): number {
  if (otherwise.length > 0 || claims.some(({ found }) => found === 'wrong')) return 1;
  return claims.length === 0 || isOpen || claims.some(({ found }) => found === 'not verified') ? 3 : 0;
}
