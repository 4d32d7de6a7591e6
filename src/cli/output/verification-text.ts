import { thousands } from '../../base/format';
import { isSearched, isStated, statedText } from '../../manifest/stated';
import type { StatedVerdict } from '../../verify/stated-verdicts';
import { EVERY_COUNT } from '../../prove/report';
import { counted, wrap } from '../../report/format/layout';
import { harmless, join } from '../../report/format/safe';
import type { Found, Verification, VerifiedClaim } from '../../verify';

/** The output of `verify`, with one entry for each guarantee and finding. */
export function verificationText(file: string, verification: Verification): string {
  const { certificate, claims, stated, otherwise, unclaimed, exitCode } = harmless(verification);
  const { tool, kubernetes, featureGates, faults, sets } = certificate;
  const gates = Object.entries(featureGates)
    .map(([gate, value]) => ` ${gate}=${value}`)
    .join('');
  return join([
    `Certificate ${harmless(file)}`,
    ...wrap(
      `written by ${tool}, for Kubernetes ${kubernetes}${gates},` +
        ` ${faults === 0 ? 'no fault' : `at most ${counted(faults, 'fault')}`} in a run`,
      '  ',
    ),
    ...sets.flatMap(({ namespace, name, fields }, set) => [
      '',
      `StatefulSet ${namespace}/${name}`,
      ...wrap(
        Object.entries(fields)
          .filter(([, value]) => value !== null)
          .map(([field, value]) => `${field}: ${String(value).replaceAll('\n', '; ')}`)
          .join(', '),
        '  ',
      ),
      ...stated.filter((line) => line.set === set).flatMap((line) => statedLine(line, claims, fields.replicas)),
      ...linesOf(
        claims.filter((claim) => claim.set === set && !(isStated(claim.guarantee) && claim.found === 'verified')),
        fields.replicas,
      ),
    ]),
    '',
    ...wrap(ON_TRUST, ''),
    ...(stated.some((line) => !isSearched(line.stated.id)) ? wrap(ALSO_ON_TRUST, '') : []),
    ...comparison(otherwise, verification),
    ...unclaimed.flatMap((name) => wrap(`The certificate states nothing about StatefulSet ${name}.`, '')),
    '',
    ...wrap(conclusion(claims, exitCode, stated), ''),
  ]);
}

const ON_TRUST =
  'Taken from the certificate without a check: what pods need to become ready, whose names resolve,' +
  ' what a PodDisruptionBudget allows, ' +
  'where pods and volumes can be, and that fewer replicas, nodes or PVCs stand for more,' +
  ' also for every replica count.';

const ALSO_ON_TRUST =
  'Also taken without a check: the number of nodes and zones, the pods that each can hold apart from a spread,' +
  ' and what the servers and their backups keep.';

function comparison(
  otherwise: readonly string[] | undefined,
  { lacksCluster, certificate: { hasProfile } }: Verification,
): string[] {
  if (otherwise === undefined)
    return wrap(
      'Not compared with any manifests: name them after the file to check that the certificate is about them.',
      '',
    );
  if (otherwise.length === 0 && lacksCluster) {
    const why = hasProfile ? 'they come from a cluster profile' : 'its release did not record them';
    return wrap(
      `The objects of the certificate match these manifests. Its nodes and volumes are not compared, because ${why}.`,
      '',
    );
  }
  const caveat =
    hasProfile === undefined ? ['Its release did not record whether the proof had described nodes or volumes.'] : [];
  if (otherwise.length === 0) return ['The certificate is about these manifests.', ...caveat];
  return ['The certificate is about other manifests:', ...otherwise.flatMap((what) => wrap(what, '  '))];
}

const WORDS: { readonly [Each in Found]: string } = {
  'verified': 'verified',
  'wrong': 'WRONG',
  'not verified': 'not verified',
};
const WORD_WIDTH = 14;
const VERDICT_WIDTH = 9;
const GUARANTEE_WIDTH = 26;

/** A stated guarantee has one verdict, and not one for each scenario. */
function statedLine(
  { set, stated, verdict, why, counted: byCounting }: StatedVerdict,
  claims: readonly VerifiedClaim[],
  replicas: number,
): string[] {
  const isDecided = verdict === 'PROVED' || verdict === 'REFUTED';
  const evidence = claims.filter(
    (claim) =>
      claim.set === set && claim.guarantee === stated.id && claim.verdict === verdict && claim.found === 'verified',
  );
  const grounds = [
    ...(evidence.length > 0 ? [extents(evidence, replicas)] : []),
    ...(byCounting.length > 0 ? [`${counted(byCounting.length, 'scenario')} by counting`] : []),
    ...(isSearched(stated.id) ? [] : ['from the figures in the certificate']),
  ];
  const [found, word] = isDecided ? ['verified', verdict] : [verdict === 'left out' ? verdict : 'not verified', ''];
  const lead = `  ${found.padEnd(WORD_WIDTH)}${word.padEnd(VERDICT_WIDTH)}${`${stated.id} `.padEnd(GUARANTEE_WIDTH)}`;
  return wrap(
    `${statedText(stated)}: ${isDecided ? grounds.join(', ') : (why ?? 'the certificate has nothing about it')}`,
    lead,
  );
}

function linesOf(claims: readonly VerifiedClaim[], replicas: number): string[] {
  const groups = new Map<string, VerifiedClaim[]>();
  for (const claim of claims) {
    const key = JSON.stringify([claim.found, claim.verdict, claim.guarantee, claim.why]);
    groups.set(key, [...(groups.get(key) ?? []), claim]);
  }
  return [...groups.values()].flatMap((group) => {
    const [{ found, verdict, guarantee, why }] = group;
    const lead =
      `  ${WORDS[found].padEnd(WORD_WIDTH)}${verdict.padEnd(VERDICT_WIDTH)}` + `${guarantee.padEnd(GUARANTEE_WIDTH)}`;
    // If something is wrong, name the scenarios one by one.
    return found === 'verified'
      ? wrap(extents(group, replicas), lead)
      : wrap(`${group.map(({ scenario }) => scenario).join(', ')}: ${why}`, lead);
  });
}

/**
 * The number of states or steps that were checked. The window is not a scenario: it covers all of them at any number of
 * replicas. The number of replicas is given if it is smaller than the set's.
 */
function extents(group: readonly VerifiedClaim[], own: number): string {
  const window = group.filter(({ scenario }) => scenario === EVERY_COUNT);
  const scenarios = group.filter((claim) => !window.includes(claim));
  const most = ({ replicas = own }: VerifiedClaim): number => replicas;
  const counts = [...new Set(scenarios.map(most))].sort((a, b) => b - a);
  const groups = [window, ...counts.map((count) => scenarios.filter((claim) => most(claim) === count))];
  return groups
    .filter(({ length }) => length > 0)
    .map((claims) => {
      const [name, ...more] = new Set(claims.map(({ scenario }) => scenario));
      const extent = counted(
        claims.reduce((total, claim) => total + claim.extent, 0),
        claims[0].verdict === 'PROVED' ? 'state' : 'step',
      );
      const of =
        claims === window || most(claims[0]) === own ? '' : ` of ${most(claims[0])} of ${counted(own, 'replica')}`;
      return `${more.length === 0 ? name : counted(1 + more.length, 'scenario')} (${extent}${of})`;
    })
    .join(', ');
}

function conclusion(claims: readonly VerifiedClaim[], exitCode: number, stated: readonly StatedVerdict[]): string {
  const count = (wanted: Found): string => thousands(claims.filter(({ found }) => found === wanted).length);
  if (exitCode === 0) return `Exit 0: every statement holds (${counted(claims.length, 'statement')}).`;
  const of = `of ${counted(claims.length, 'statement')}`;
  if (claims.length === 0 && exitCode === 3) return 'Exit 3: the certificate states nothing, so nothing is verified.';
  if (exitCode === 3 && count('not verified') === '0')
    return (
      `Exit 3: every statement holds (${counted(claims.length, 'statement')}),` +
      (stated.some(({ verdict }) => verdict === 'undecided')
        ? ' but they do not prove each stated guarantee.'
        : ' but there is none about some StatefulSets.')
    );
  if (exitCode === 3)
    return (
      'Exit 3: nothing is wrong, but not everything could be verified (not verified:' +
      ` ${count('not verified')} ${of}).`
    );
  if (claims.some(({ found }) => found === 'wrong'))
    return `Exit 1: the certificate does not hold (wrong: ${count('wrong')} ${of}).`;
  return (
    'Exit 1: the certificate is about other manifests, and shows nothing about these (verified about others:' +
    ` ${count('verified')} ${of}).`
  );
}
