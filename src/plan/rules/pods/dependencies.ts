/** The rules about what the pods of any workload depend on: configuration, their Namespace, and earlier sync waves. */
import { changedConfiguration, type Readers } from './changed-configuration';
import { refusedByNamespace } from './namespace-policy';
import { kubectl } from '../../../advice/kubectl';
import { typed } from '../../../manifest/api/typed';
import { annotationsOf } from '../../../manifest/metadata';
import { perObject } from '../../../manifest/per-object';
import { declaredReplicas, isWorkload, podSpec, podTemplate } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import { latestOf } from '../../apply/applied';
import { withoutIgnored } from '../servers/lasting-settings';
import type { Change, Rule } from '../rule';
import { laterWave, missingConfiguration, type Templates, unknownObjects } from './needs';
import { findResult, isAnyChanged } from '../../apply/neighbours';
import type { ObjectChange } from '../../changes/object-change';
import { restartsOf } from './workload-rollout';
import { command, restart } from '../../recipes/steps';
import { isRollout } from '../../controller/run';
import type { AbsentSet, SetChange } from '../../changes/set-change';
import { ownEngineOf, readDatabase } from '../../../subject/database';
import { changedProperties } from '../../changes/changed-properties';
import { isPartOf } from '../../../subject/database/parts';

/** If something is missing, a restart is no remedy for other changes. */
export const configuration: Rule = (change) => {
  const templates = templatesOf(change);
  if (templates === undefined) return undefined;
  const missing = missingConfiguration(templates, change.surroundings);
  if (missing !== undefined) return missing;
  const readers = change.kind === 'other' ? workloadReaders(change) : setReaders(change);
  return readers && changedConfiguration(readers, change.surroundings);
};

export const newNeeds: Rule = (change) => {
  if (!['configured', 'created'].includes(change.applied.outcome) || !isWorkload(latestOf(change.applied)))
    return undefined;
  // A StatefulDatabase generates Secrets, and names the Secrets of its user.
  if (readDatabase(latestOf(change.applied).raw) !== undefined) return undefined;
  if (databaseName(readTemplate(latestOf(change.applied))) !== '') return undefined;
  const templates = templatesOf(change);
  return templates && unknownObjects(templates, change.surroundings);
};

export const podSecurity: Rule = (change) => {
  if (change.kind === 'refused') return undefined;
  const templates = templatesOf(change);
  return templates && refusedByNamespace(templates, change.surroundings);
};

export const syncOrder: Rule = (change) => {
  if (change.kind === 'refused' || change.kind === 'unchanged') return undefined;
  const workload = latestOf(change.applied);
  // Argo CD takes a CronJob for healthy before it has run.
  if (workload.kind === 'CronJob') return undefined;
  const templates = templatesOf(change);
  const wait = templates && laterWave(workload, templates, change.surroundings);
  // Other workloads than sets get only the first reason why no pod starts.
  return wait && change.kind === 'other' && podSecurity(change) ? undefined : wait;
};

/** For a refused change, the requested set runs once the user has made a new one. */
const requestedSet = (change: Exclude<SetChange, AbsentSet>): Subject =>
  change.kind === 'refused' ? (change.afterSteps ?? change).after : change.after;

/** Undefined if the object creates no more pods. */
const templatesOf = perObject((change: Change): Templates | undefined => {
  if (change.kind === 'other') return workloadTemplates(change);
  if (change.kind === 'absent' || change.kind === 'removed') return undefined;
  return {
    namespace: change.namespace,
    before: change.kind === 'created' ? undefined : change.before.manifest.object.spec.template,
    after: requestedSet(change).manifest.object.spec.template,
    starts: (change.run?.created.length ?? 0) > 0,
  };
});

/** Undefined also if nothing changes for its pods: then the workload is not parsed. */
function workloadTemplates(change: ObjectChange): Templates | undefined {
  const { before, after, outcome } = change.applied;
  const { results } = change.surroundings;
  if (after === undefined || !isWorkload(after)) return undefined;
  const { kind, namespace } = after;
  if (['Job', 'Pod'].includes(kind) && outcome !== 'created' && outcome !== 'refused') return undefined;
  const namespaceOutcome = findResult(results, 'Namespace', '', namespace)?.outcome ?? 'unchanged';
  const isAffected =
    outcome !== 'unchanged' ||
    namespaceOutcome !== 'unchanged' ||
    isAnyChanged(results, namespace, ['ConfigMap', 'Secret', 'ServiceAccount']);
  if (!isAffected) return undefined;
  const starts = outcome === 'created' || restartsOf(change) !== undefined;
  return { namespace, before: before && podTemplate(before.raw), after: podTemplate(after.raw), starts };
}

function setReaders(change: SetChange): Readers | undefined {
  if (change.kind === 'absent' || change.kind === 'created' || change.run === undefined) return undefined;
  const { namespace, after, run, manifest } = change;
  return {
    namespace,
    pod: withoutIgnored(requestedSet(change)),
    rolls: isRollout(after, run),
    restart: restart(after),
    annotations: annotationsOf(manifest.raw),
    engine: ownEngineOf(change),
    isExplained: (config) => changedProperties(change).length > 0 && isPartOf(manifest, config),
    hasOtherEffect: change.kind === 'refused' || 'isRemade' in change || run.created.length + run.deleted.length > 0,
  };
}

/** Only the pods of Deployments and DaemonSets run on, and are restarted by a command. */
function workloadReaders(change: ObjectChange): Readers | undefined {
  const { before, after, outcome } = change.applied;
  if (before === undefined || after === undefined || outcome === 'refused') return undefined;
  const { kind, name, namespace, raw } = after;
  if (!['Deployment', 'DaemonSet'].includes(kind) || declaredReplicas(raw) === 0) return undefined;
  const isManual =
    kind === 'Deployment'
      ? typed(raw, 'Deployment').spec?.paused
      : typed(raw, 'DaemonSet').spec?.updateStrategy?.type === 'OnDelete';
  return {
    namespace,
    pod: podSpec(raw),
    rolls: !isManual && restartsOf(change) !== undefined,
    restart: isManual ? [] : [command(kubectl(after, `rollout restart ${kind.toLowerCase()} ${name}`))],
    annotations: annotationsOf(raw),
  };
}
