/**
 * The commands that pause and resume an applier, which would otherwise create a deleted object again from the old
 * manifests. Parents come first in both: a parent resumes its child, and it brings the child's new version. For the
 * same reason, all Applications are refreshed before the first is resumed.
 */
import { automatedSyncOf } from './conditions';
import { applierChain, titleOf } from './names';
import { controllerOf } from './table';
import { kubectl, patched, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import { type Applier, isSuspended } from '../../manifest/applier';
import { same } from '../../manifest/compare';
import type { Json } from '../../manifest/json';
import { identify } from '../../manifest/metadata';

const ANY_TOOL: Step = { words: 'pause Argo CD (automated sync off) or Flux (suspend), or they undo the next step' };

function flux(verb: string, applier: Applier): string[] {
  if (isSuspended(applier)) return [];
  const { kind, name, namespace } = identify(applier.object);
  return [`flux ${verb} ${kind.toLowerCase()} ${shellWord(name)}${namespace && ` -n ${shellWord(namespace)}`}`];
}

/** The full name of the resource, because other projects have an Application too. */
function resourceOf(applier: Applier): [place: { readonly namespace: string }, resource: string, name: string] {
  const { kind, name, namespace } = identify(applier.object);
  const inherited =
    applier.parent && controllerOf(applier.parent) === 'ApplicationSet'
      ? identify(applier.parent.object).namespace
      : '';
  return [{ namespace: namespace || inherited || 'argocd' }, `${kind.toLowerCase()}.argoproj.io`, name];
}

const automate = (applier: Applier, automated: Json): string =>
  patched(...resourceOf(applier), { spec: { syncPolicy: { automated } } });

/** An ApplicationSet undoes edits of its Applications, except in the fields that it is told to ignore. */
function ignoreDifferences(set: Applier, more: readonly Json[]): string {
  const { ignoreApplicationDifferences = [] } = typed(set.object.spec, 'ApplicationSetSpec');
  const all = [...ignoreApplicationDifferences, ...more];
  return patched(...resourceOf(set), { spec: { ignoreApplicationDifferences: all.length === 0 ? null : all } });
}

function pauseCommands(applier: Applier, child: Applier | undefined): string[] {
  switch (controllerOf(applier)) {
    case 'Flux Kustomization':
    case 'Flux HelmRelease':
      return flux('suspend', applier);
    case 'Argo CD':
      return automatedSyncOf(applier) === undefined ? [] : [automate(applier, null)];
    case 'ApplicationSet': {
      const only = child && { name: identify(child.object).name };
      return [ignoreDifferences(applier, [{ ...only, jsonPointers: ['/spec/syncPolicy'] }])];
    }
    default:
      return [];
  }
}

/** Whether the applier acts by itself. Helm and kubectl act only when somebody runs them. */
const isAutomatic = (applier: Applier): boolean => pauseCommands(applier, undefined).length > 0;

/** @param applier undefined if the tool is not known */
export function pauseSteps(applier: Applier | undefined): Step[] {
  if (applier === undefined) return [ANY_TOOL];
  if (!isAutomatic(applier)) return [];
  const chain = applierChain(applier);
  return chain
    .flatMap((ancestor, at) => pauseCommands(ancestor, chain[at + 1]))
    .map((command) => ({ commands: [command] }));
}

const REFRESH = 'argocd.argoproj.io/refresh';

/** Without a refresh, Argo CD may sync the commit before the merge. */
function refresh(application: Applier): string {
  const [scope, resource, name] = resourceOf(application);
  return kubectl(scope, ['annotate', resource, name, `${REFRESH}=normal`, '--overwrite']);
}

/** Waits until an Application has been refreshed, which removes the annotation, and has synced. */
function untilSynced(application: Applier): string {
  const [scope, resource, name] = resourceOf(application);
  const path = `jsonpath={.metadata.annotations.${REFRESH.replaceAll('.', '\\.')}}{.status.sync.status}`;
  return `until [ "$(${kubectl(scope, ['get', resource, name, '-o', path])})" = Synced ]; do sleep 2; done`;
}

/**
 * An Application that is resumed before its parent has changed it would sync the old version.
 *
 * @param isChanged whether its parent applies a new version of it
 */
function resumeCommands(applier: Applier, isChanged: boolean): string[] {
  const { parent } = applier;
  switch (controllerOf(applier)) {
    case 'Flux Kustomization':
    case 'Flux HelmRelease':
      return flux('resume', applier);
    case 'Argo CD':
      // The parent ends the pause when it applies the Application.
      if (isChanged || (parent && controllerOf(parent) === 'ApplicationSet')) return [];
      return [automate(applier, automatedSyncOf(applier)!)];
    case 'ApplicationSet': {
      const waits = isChanged && parent?.tool === 'Argo CD' ? [untilSynced(parent)] : [];
      return [...waits, ignoreDifferences(applier, [])];
    }
    default:
      return [];
  }
}

/** The sync that a person has to start. */
function syncByHand(applier: Applier): Step[] {
  if (applier.tool === 'Argo CD') return [{ words: `sync ${titleOf(applier)}, without Force` }];
  if (applier.tool === 'Helm') return [{ words: `upgrade ${titleOf(applier)} (helmfile apply)` }];
  return [{ words: applier.tool === 'kubectl' ? 'apply the new manifests' : `resume ${titleOf(applier)}` }];
}

/**
 * The steps after the merge that undo `pauseSteps`.
 *
 * @param merged the applier after the merge. @default - the merge does not change it
 */
export function resumeSteps(paused: Applier, merged: Applier = paused): Step[] {
  if (!isAutomatic(paused)) return syncByHand(merged);
  const before = applierChain(paused);
  const applications = before.filter((applier) => controllerOf(applier) === 'Argo CD' && isAutomatic(applier));
  const refreshes = applications.map((application) => ({ commands: [refresh(application)] }));
  const resumes = applierChain(merged).flatMap((applier, at): Step[] => {
    if (!isAutomatic(applier)) return syncByHand(applier);
    const isChanged = applier.parent !== undefined && !same(applier.object.spec, before[at]?.object.spec);
    return resumeCommands(applier, isChanged).map((command) => ({ commands: [command] }));
  });
  return [...refreshes, ...resumes];
}
