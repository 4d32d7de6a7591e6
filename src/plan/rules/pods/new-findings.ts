/** The findings of `prove` that a change brings: pods that cannot start, pods that may not, and suggestions. */
import { isBlank } from '../../../manifest/claims';
import { type Diagnostic, failsOn } from '../../../manifest/diagnostic';
import { claimNames } from '../../../manifest/workloads';
import { STATIC_RULES } from '../../../prove/rules';
import { helperVersions } from '../../../prove/rules/helper-versions';
import { podOf } from '../../../prove/rules/pods';
import { replication } from '../../../prove/rules/replication';
import { isAboutData, isAboutStart } from '../../../prove/verdict/pod-start';
import { type PodChange, podChangeOf } from '../../changes/pod-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence, Detail } from '../../report';
import { claimNamed, holdsData, mountsOf } from '../../storage/mounts';
import { isAboutPlatform } from '../database/platform';
import { breaks, detail, detailIf, warning } from '../details';
import type { Change } from '../rule';
import { volumeOf } from '../../storage/volumes';

type PlanRule = Consequence['rule'];

/** Rules of `prove`, with the consequences that say the same about a change, and say more. */
const SAID_BY: { readonly [id: string]: readonly PlanRule[] | undefined } = {
  'rollout/admitted': ['stuck'],
  'placement/schedulable': ['stuck'],
  'network/governing-service': ['service'],
  'hygiene/backup-path': ['backup-path'],
  'hygiene/claim-mounts': ['new-volume'],
  'hygiene/config-keys': ['missing-configuration'],
  'hygiene/data-path': ['new-volume', 'engine-version'],
  'hygiene/data-volume': ['new-volume'],
  'hygiene/database-traffic': ['platform', 'network-policy'],
  'hygiene/extensions': ['accounts'],
  'hygiene/folder-mode': ['file-owner'],
  'hygiene/named-objects': ['missing-configuration'],
  'hygiene/partition': ['waiting', 'rollout'],
  'hygiene/peer-names': ['quorum', 'first-pods'],
  'hygiene/pod-security': ['stuck'],
  'hygiene/quota': ['stuck'],
  'hygiene/storage-class': ['stuck'],
  'hygiene/substitution': ['substitution'],
  'hygiene/sync-order': ['stuck'],
};

/** These are about the first start on an empty volume, which a running server has behind it. */
const FIRST_START = ['hygiene/new-volume', 'hygiene/required-variables'];

/** @param others the consequences that the other rules have found for the object */
export function newFindings(change: Change, others: readonly Consequence[]): Consequence[] {
  const pods = podChangeOf(change);
  if (pods === undefined) return [];
  const findings = [...pods.newFindings, ...pods.editedFaults].filter(
    (finding) => !others.some((other) => says(other, finding)),
  );
  const byWeight = Map.groupBy(findings, (finding) => weigh(finding, pods, change.surroundings));

  const consequences: Consequence[] = [];
  const certain = byWeight.get('cannot start');
  if (certain) consequences.push(breaks('start', describe('stuck', certain)));
  const losses = byWeight.get('loses data');
  if (losses) consequences.push(breaks('finding', describe('data', losses)));
  const unguarded = byWeight.get('ends a guard');
  if (unguarded) consequences.push(breaks('guards', describe('guard', unguarded)));
  const likely = byWeight.get('may fail');
  if (likely) consequences.push(warning('start', describe('may fail', likely)));
  const faults = byWeight.get('fault');
  if (faults) consequences.push(warning('finding', describe('prove', faults)));
  const suggestions = byWeight.get('suggestion');
  if (suggestions) {
    const details = suggestions.map(({ message }) => detail('prove', message));
    consequences.push({ rule: 'finding', headline: 'CHANGES', fails: false, details });
  }
  return consequences;
}

function says({ rule, fails }: Consequence, finding: Diagnostic): boolean {
  // A warning does not stand for a certain loss.
  if (!fails && isAboutData(finding) && finding.severity === 'error') return false;
  return SAID_BY[finding.rule]?.includes(rule) || (rule === 'platform' && isAboutPlatform(finding));
}

type Weight = 'cannot start' | 'loses data' | 'ends a guard' | 'may fail' | 'fault' | 'suggestion';

function weigh(finding: Diagnostic, pods: PodChange, surroundings: Surroundings): Weight {
  const { rule, severity } = finding;
  const isError = severity === 'error' || STATIC_RULES.some(({ id, failsIfNew }) => id === rule && failsIfNew);
  const isCertain = isError && pods.after.replicas > 0 && !pods.editedFaults.includes(finding);
  if (isAboutData(finding) && severity !== 'question') return isCertain ? 'loses data' : 'fault';
  // Without backups, the next fault loses the data.
  if (rule === helperVersions.id) return isCertain ? 'loses data' : 'fault';
  // New replicas that do not replicate are empty, and get a share of the connections at once.
  if (rule === replication.id) return 'fault';
  if (rule === 'hygiene/guards' && severity === 'error') return 'ends a guard';
  if (!isAboutStart(finding)) return failsOn('avoidable', finding) ? 'fault' : 'suggestion';
  if (FIRST_START.includes(rule) && !startsEmpty(pods, surroundings)) return 'suggestion';
  return isCertain ? 'cannot start' : 'may fail';
}

/** Whether the change gives the pods a new volume, or they have none that could hold data already. */
function startsEmpty({ before, after }: PodChange, { storage }: Surroundings): boolean {
  return (
    !mountsOf(after.manifest, storage.after).some(holdsData) ||
    after.claims.some(({ name }) => !before?.claims.some((old) => old.name === name)) ||
    claimNames(podOf(after)).some((name) => isNewVolume(storage, after.namespace, name))
  );
}

function isNewVolume({ before, after }: Surroundings['storage'], namespace: string, name: string): boolean {
  const claim = claimNamed(after.claims, namespace, name);
  if (claim === undefined || claimNamed(before.claims, namespace, name)) return false;
  return isBlank(claim.raw) && volumeOf(claim, after) === undefined;
}

const describe = (label: string, findings: readonly Diagnostic[]): Detail[] =>
  findings.flatMap(({ message, reason = '', advice = '' }) => [
    detail(label, message),
    ...detailIf(reason !== '', 'why', reason),
    ...detailIf(advice !== '', 'instead', advice),
  ]);
