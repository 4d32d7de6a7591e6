/** The findings of `prove` that a change brings: pods that cannot start, pods that may not, and suggestions. */
import { type Diagnostic, failsOn } from '../../../manifest/diagnostic';
import { groupedBy } from '../../../manifest/grouped';
import { declaredReplicas } from '../../../manifest/workloads';
import { isAboutStart } from '../../../prove/verdict/pod-start';
import { type PodChange, podChangeOf } from '../../changes/pod-change';
import type { Consequence, Detail } from '../../report';
import { isAboutPlatform } from '../database/platform';
import { detail, detailIf, warning } from '../details';
import type { Change } from '../rule';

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
  'hygiene/folder-mode': ['file-owner'],
  'hygiene/named-objects': ['missing-configuration'],
  'hygiene/partition': ['waiting', 'rollout'],
  'hygiene/peer-names': ['quorum', 'first-pods'],
  'hygiene/pod-security': ['stuck'],
  'hygiene/quota': ['stuck'],
  'hygiene/substitution': ['substitution'],
  'hygiene/sync-order': ['stuck'],
};

/** These are about the first start on an empty volume, which a running server has behind it. */
const FIRST_START = ['hygiene/new-volume', 'hygiene/required-variables'];

/** @param others the consequences that the other rules have found for the object */
export function newFindings(change: Change, others: readonly Consequence[]): Consequence[] {
  const pods = podChangeOf(change);
  if (pods === undefined) return [];
  const isSaid = (finding: Diagnostic) =>
    others.some(
      ({ rule }) => SAID_BY[finding.rule]?.includes(rule) || (rule === 'platform' && isAboutPlatform(finding)),
    );
  const findings = pods.newFindings.filter((finding) => !isSaid(finding));
  const byWeight = groupedBy(findings, (finding) => weigh(finding, pods));

  const consequences: Consequence[] = [];
  const certain = byWeight.get('cannot start');
  if (certain)
    consequences.push({ rule: 'start', headline: 'BREAKS', fails: true, details: describe('stuck', certain) });
  const likely = byWeight.get('may fail');
  if (likely) consequences.push(warning('start', describe('may fail', likely)));
  const faults = byWeight.get('fault');
  if (faults) consequences.push(warning('finding', describe('prove', faults)));
  // A new workload has no old version to compare with, and `prove` lists all of its suggestions.
  const suggestions = pods.before && byWeight.get('suggestion');
  if (suggestions) {
    const details = suggestions.map(({ message }) => detail('prove', message));
    consequences.push({ rule: 'finding', headline: 'CHANGES', fails: false, details });
  }
  return consequences;
}

function weigh(
  finding: Diagnostic,
  { before, after }: PodChange,
): 'cannot start' | 'may fail' | 'fault' | 'suggestion' {
  if (!isAboutStart(finding)) return failsOn('avoidable', finding) ? 'fault' : 'suggestion';
  if (before !== undefined && FIRST_START.includes(finding.rule)) return 'suggestion';
  const hasPods = declaredReplicas(after.manifest.raw) !== 0;
  return finding.severity === 'error' && hasPods ? 'cannot start' : 'may fail';
}

const describe = (label: string, findings: readonly Diagnostic[]): Detail[] =>
  findings.flatMap(({ message, reason = '', advice = '' }) => [
    detail(label, message),
    ...detailIf(reason !== '', 'why', reason),
    ...detailIf(advice !== '', 'instead', advice),
  ]);
