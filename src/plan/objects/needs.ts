/** The configuration of workloads other than StatefulSets, and the policy of their Namespace. */
import type { ObjectChange } from './context';
import { restartsOf } from './rollout';
import { kubectl } from '../../advice/kubectl';
import { object, text } from '../../manifest/values';
import { type Templates, changedConfiguration, laterWave, missingConfiguration, refusedByNamespace } from '../needs';
import { isAnyChanged, named } from '../neighbours';
import { command } from '../recipes/steps';
import type { Consequence } from '../report';
import { isWorkload, podSpecOf, templateOf } from '../storage/workloads';

/** Undefined if it creates no more pods, or if nothing changes for them: then it is not parsed. */
function templatesOf(change: ObjectChange): Templates | undefined {
  const {
    applied,
    surroundings: { results },
  } = change;
  const { old, new: written, outcome } = applied;
  if (written === undefined || !isWorkload(written)) return undefined;
  const { kind, namespace } = written;
  if (['Job', 'Pod'].includes(kind) && outcome !== 'created' && outcome !== 'refused') return undefined;
  const isConcerned =
    outcome !== 'unchanged' ||
    isAnyChanged(results, namespace, ['ConfigMap', 'Secret', 'ServiceAccount']) ||
    (named(results, 'Namespace', '', namespace)?.outcome ?? 'unchanged') !== 'unchanged';
  if (!isConcerned) return undefined;
  const starts = outcome === 'created' || restartsOf(change) !== undefined;
  return { namespace, old: old && templateOf(kind, old.raw), new: templateOf(kind, written.raw), starts };
}

/** If something is missing, a restart is no remedy for other changes. */
export function configuration(change: ObjectChange): Consequence | undefined {
  const templates = templatesOf(change);
  return templates && (missingConfiguration(templates, change.surroundings) ?? changed(change));
}

export function noPodStarts(change: ObjectChange): Consequence | undefined {
  const templates = templatesOf(change);
  if (templates === undefined) return undefined;
  const {
    applied: { new: written },
    surroundings,
  } = change;
  // Argo CD takes a CronJob for healthy before it has run.
  return (
    refusedByNamespace(templates, surroundings) ??
    (written!.kind === 'CronJob' ? undefined : laterWave(written!, templates, surroundings))
  );
}

/** Only the pods of these kinds run on, and are restarted by a command. */
function changed(change: ObjectChange): Consequence | undefined {
  const { old, new: written, outcome } = change.applied;
  if (old === undefined || written === undefined || !['Deployment', 'DaemonSet'].includes(written.kind)) {
    return undefined;
  }
  if (outcome === 'refused') return undefined;
  const { kind, name, namespace, raw } = written;
  const spec = object(raw, 'spec');
  if (spec.replicas === 0) return undefined;
  const isManual = spec.paused === true || text(object(spec, 'updateStrategy'), 'type') === 'OnDelete';
  return changedConfiguration(
    {
      namespace,
      pod: podSpecOf(kind, raw),
      rolls: !isManual && restartsOf(change) !== undefined,
      restart: isManual ? [] : [command(kubectl(written, `rollout restart ${kind.toLowerCase()} ${name}`))],
      annotations: object(object(raw, 'metadata'), 'annotations'),
    },
    change.surroundings,
  );
}
