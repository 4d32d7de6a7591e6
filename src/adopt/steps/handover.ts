/**
 * The steps that take the objects from their old owner, and those that give them back. plan/tools has the rules: which
 * marks each tool reads, and what it deletes without them.
 */
import { kubectlIn, shellWord } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { inProse } from '../../base/format';
import type { Applier } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/json';
import { ARGO_IGNORES, KEEP_MARKS } from '../../manifest/keep-marks';
import { annotationsOf, labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { pauseSteps, resumeSteps } from '../../plan/tools/pause';
import { serviceSpec } from '../release/fields';
import { instanceOf } from '../release/labels';
import { titleOf } from '../release/ledger';
import type { Parts } from '../release/divide';
import { isOfChart, isSameOwner, markedOwnerOf, type Owner, OWNER_MARKS, ownerTitle } from '../release/owner';
import { LAST_APPLIED } from '../release/plain';
import { distinct, isAmong, isSameObject, type Reference, resourceOf } from '../release/references';
import type { Release } from '../release/release';

/** The script that asks the old owner. */
export const OWNER_SCRIPT = 'owner.sh';
/** The file in which that script saves the values of a Helm release. */
export const OLD_VALUES = 'old-values.yaml';

type Marks = { readonly [annotation: string]: string };

export interface Handover {
  readonly release: Release;
  readonly parts: Parts;
  /** Whether the owner deploys nothing else, so that it is removed as a whole. */
  readonly isAlone: boolean;
  readonly marks: Marks;
  /** The objects that get the marks. */
  readonly marked: readonly Reference[];
  /** The marked objects that leave the owner. */
  readonly moved: readonly Reference[];
  /** The files that the new owner gets. */
  readonly files: readonly string[];
}

/**
 * @param replaced the new objects that have the name of an old one
 * @param unused the claims of old replicas
 */
export function planHandover(
  release: Release,
  parts: Parts,
  replaced: readonly Reference[],
  unused: readonly string[],
  files: readonly string[],
): Handover {
  const { owner, all, namespace } = release;
  const [set] = release.sets;
  const isOfAnother = (reference: Reference): boolean =>
    all.some(
      (object) =>
        isSameObject(object, reference) &&
        markedOwnerOf(object) !== undefined &&
        !isSameOwner(markedOwnerOf(object), owner),
    );
  const moved = [...replaced, ...parts.others];
  // A deleted Namespace takes everything in it along, whatever its marks.
  const namespaces = all.filter(({ kind, name }) => kind === 'Namespace' && name === namespace);
  const isArgo = owner === undefined ? instanceOf(set) !== undefined : owner.tool === 'Argo CD';
  // A claim has the labels of its set's selector. Once the set is gone, an Argo CD that tracks by them prunes it.
  const orphans = (isArgo ? unused : []).map((name) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    name,
    namespace,
    isOptional: true,
  }));
  return {
    release,
    parts,
    isAlone: parts.rest.length === 0 && owner?.tool !== 'Flux Kustomization',
    marks: {
      ...((owner?.release !== undefined || isOfChart(set)) && KEEP_MARKS.helm),
      ...(owner?.tool === 'Flux Kustomization' && KEEP_MARKS.flux),
      ...(isArgo && { ...KEEP_MARKS.argo, ...ARGO_IGNORES }),
    },
    marked: distinct([...moved, ...parts.named, ...namespaces, ...orphans]).filter(
      (reference) => !isOfAnother(reference),
    ),
    moved,
    files,
  };
}

/** The owner as `plan` would find it in a repository. */
export function applierOf(owner: Owner, set: WrittenObject, spec: JsonObject = {}): Applier {
  const { tool, name, namespace, release } = owner;
  const kind = { 'Helm': '', 'Argo CD': 'Application' }[tool as string] ?? tool.replace('Flux ', '');
  const finalizers = tool === 'Argo CD' ? ['resources-finalizer.argocd.argoproj.io'] : [];
  return {
    tool,
    object: { kind, metadata: { name, namespace, finalizers }, spec },
    where: set.at(),
    ...(release && { release: { name: release, namespace: set.namespace, storageNamespace: namespace, chart: '' } }),
  };
}

const run = (action: string): string => `sh ${OWNER_SCRIPT} ${action}`;
const commandsOf = (steps: readonly Step[]): string[] => steps.flatMap(({ commands = [] }) => commands);
const isAutomatic = (owner: Owner | undefined): owner is Owner => owner !== undefined && owner.tool !== 'Helm';

/** A command for each namespace. An optional object gets the change only if it exists. */
function changeCommands(verb: string, objects: readonly Reference[], changes: readonly string[]): string[] {
  if (changes.length === 0) return [];
  const words = changes.map(shellWord).join(' ');
  const commands: string[] = [];
  for (const group of Map.groupBy(objects, ({ namespace }) => namespace).values()) {
    const required = group.filter(({ isOptional }) => !isOptional).map(resourceOf);
    const optional = group.filter(({ isOptional }) => isOptional).map(resourceOf);
    if (required.length > 0) commands.push(kubectlIn(group[0], `${verb} ${required.join(' ')} ${words}`));
    if (optional.length === 0) continue;
    commands.push(
      `found=$(${kubectlIn(group[0], `get ${optional.join(' ')} --ignore-not-found -o name`)})`,
      `echo "$found" | xargs -I{} ${kubectlIn(group[0], `${verb} {} ${words}`)}`,
    );
  }
  return commands;
}

export function ownerCheck({ release: { owner }, isAlone }: Handover): Step {
  const objects = isAlone ? 'of its objects' : 'objects that are named after them';
  const holds =
    owner === undefined
      ? 'the StatefulSets have the labels and annotations of no deployment tool'
      : `${ownerTitle(owner)} deploys the StatefulSets, that the input has all ${objects}`;
  return { words: `Check that ${holds}, and that all objects exist that have to stay.`, commands: [run('check')] };
}

export function pauseOwner({ release: { owner, sets } }: Handover): Step[] {
  if (owner === undefined) return [{ words: 'If Argo CD or a pipeline applies these objects, pause it.' }];
  if (!isAutomatic(owner)) return [];
  return [
    {
      words: `Pause ${ownerTitle(owner)}, or it undoes the next steps. If a parent would resume it, pause that first.`,
      commands: [
        ...(owner.tool === 'Argo CD' ? [run('pause')] : commandsOf(pauseSteps(applierOf(owner, sets[0])))),
        run('paused'),
      ],
    },
  ];
}

/** Commands that fail unless the owner is still paused. */
export const stillPaused = ({ release: { owner } }: Handover): string[] => (isAutomatic(owner) ? [run('paused')] : []);

const resume = (owner: Owner, { sets }: Release): string[] =>
  owner.tool === 'Argo CD' ? [run('resume')] : commandsOf(resumeSteps(applierOf(owner, sets[0])));

function markSteps({ release: { owner, sets }, marks, marked, moved }: Handover): Step[] {
  if (Object.keys(marks).length === 0) return [];
  const annotations = Object.entries(marks).map((each) => each.join('='));
  const has = { labels: labelsOf(sets[0].raw), annotations: annotationsOf(sets[0].raw) };
  const untracking = OWNER_MARKS.filter(({ tool, field, key }) => tool === 'Argo CD' && key in has[field]).flatMap(
    ({ field, key }) => changeCommands(field === 'labels' ? 'label' : 'annotate', moved, [`${key}-`]),
  );
  return [
    {
      words:
        'Annotate the objects that have to stay,' +
        ` so that ${owner ? ownerTitle(owner) : 'Argo CD'} does not delete them.`,
      commands: [...changeCommands('annotate --overwrite', marked, annotations), ...untracking],
    },
  ];
}

/** The values that an application needs for a database outside of its chart. */
function addresses({ release, marked }: Handover): string {
  const hostsOf = (services: readonly WrittenObject[]): string[] =>
    services.flatMap(({ name, raw }) =>
      (serviceSpec(raw).ports ?? [])
        .slice(0, 1)
        .filter((port) => !String(port.name).includes('metrics'))
        .map(({ port }) => `${name}:${port}`),
    );
  const services = release.objects.filter((object) => object.kind === 'Service' && isAmong(object, marked));
  const balanced = hostsOf(services.filter(({ raw }) => serviceSpec(raw).clusterIP !== 'None'));
  // A replica set of MongoDB has only headless Services.
  const hosts = balanced.length > 0 ? balanced : hostsOf(services);
  const secrets = marked.filter(({ kind, isOptional }) => kind === 'Secret' && !isOptional).map(titleOf);
  const all = [...hosts, ...secrets];
  if (all.length === 0) return '';
  return ` If the application then needs values for an external database, it finds that as before: ${inProse(all)}.`;
}

const ALL_KEPT = 'all annotated objects are still there';

function removeOwnerSteps(handover: Handover, owner: Owner): Step[] {
  const forget = {
    words:
      `Make Helm forget the release ${owner.release}, which has nothing else. This deletes its history and no ` +
      `other object, and saves its values in ${OLD_VALUES}, which may have passwords. Never run \`helm uninstall\` ` +
      'or `helm rollback` before: they ignore the annotations, and delete or overwrite the new StatefulSet.',
    commands: [...stillPaused(handover), run('forget')],
  };
  if (owner.tool === 'Helm') return [forget];
  return [
    ...(owner.release === undefined ? [] : [forget]),
    {
      words:
        `Commit the removal of ${ownerTitle(owner)}, and of nothing beside it, such as its Namespace or a Secret. ` +
        `Do not resume it.${owner.tool === 'Argo CD' ? ' If no parent prunes it, delete it.' : ''}`,
    },
    { words: `Check that it is gone, and that ${ALL_KEPT}.`, commands: [run('gone'), run('kept')] },
  ];
}

function shrinkOwnerSteps(handover: Handover, owner: Owner): Step[] {
  const { release } = handover;
  const { rest } = handover.parts;
  const title = ownerTitle(owner);
  const more = [...rest].sort((a, b) => Number(b.apiVersion === 'apps/v1') - Number(a.apiVersion === 'apps/v1'))[0];
  const stays = more ? `${title.replace('the', 'The')} also has ${titleOf(more)}, so it stays. ` : '';
  const how = isOfChart(release.sets[0]) ? 'switch off its subchart or its templates' : 'delete its manifests';
  const change = `${stays}Take the database out of ${more ? 'it' : title}: ${how}.${addresses(handover)}`;
  const rollback = 'A rollback of Helm to an earlier revision would overwrite the new StatefulSet';
  const words = {
    'Helm':
      `${change} Then run \`helm upgrade\`, without --atomic or --rollback-on-failure. ${rollback}, ` +
      'and `helm uninstall` before that upgrade would delete it.',
    'Flux HelmRelease':
      `${change} Commit that, without upgrade.remediation, and wait until the HelmRelease in the ` +
      `cluster has the change. ${rollback}.`,
    'Flux Kustomization': `${change} Commit that, and wait until Flux has fetched the commit.`,
    'Argo CD': `${change} Commit that, without the new manifests.`,
  }[owner.tool];
  const resuming = {
    words: `Resume ${title}${owner.tool === 'Argo CD' ? ', unless it still has the old StatefulSets' : ''}.`,
    commands: [...(owner.tool === 'Argo CD' ? [run('released')] : []), ...resume(owner, release)],
  };
  return [
    { words },
    ...(isAutomatic(owner) ? [resuming] : []),
    {
      words: `Check that ${title} no longer has the StatefulSets, and that ${ALL_KEPT}.`,
      commands: [run('released'), run('kept')],
    },
  ];
}

/** The steps after the new servers run. */
export function handoverSteps(handover: Handover): Step[] {
  const { isAlone, files } = handover;
  const { owner } = handover.release;
  const fileNames = inProse(files);
  if (owner === undefined) {
    const change =
      isAlone || !isOfChart(handover.release.sets[0])
        ? `Replace the old manifests in your repository by ${fileNames}, in one commit.`
        : `Switch off the database's subchart or templates, and add ${fileNames}, in one commit.${addresses(handover)}`;
    return [...markSteps(handover), { words: `${change} Then resume what you paused.` }];
  }
  return [
    ...markSteps(handover),
    ...(isAlone ? removeOwnerSteps(handover, owner) : shrinkOwnerSteps(handover, owner)),
    { words: `Commit ${fileNames} to the repository that deploys the database from now on.` },
  ];
}

/** The first step of the rollback. */
export const pauseAgain: Step = {
  words:
    'If you have resumed the old tool, pause it. If a tool applies the new manifests, pause it, switch off its ' +
    'pruning, and take them out of it.',
};

/** kept.yaml has fields that the cluster gave a live claim. A client-side apply without them would remove them. */
function forgetLastApplySteps({ parts }: Handover): Step[] {
  const claims = parts.others.filter(({ kind }) => kind === 'PersistentVolumeClaim');
  if (claims.length === 0) return [];
  return [
    {
      words: 'Remove the record of the last apply from the PVCs, or the old manifests may fail at an immutable field.',
      commands: changeCommands('annotate', claims, [`${LAST_APPLIED}-`]),
    },
  ];
}

/** The steps after the old servers run again. @param hasOtherImages whether the rollback names other images */
export function returnSteps(handover: Handover, hasOtherImages: boolean): Step[] {
  const { release, marks, moved, isAlone } = handover;
  const { owner, objects } = release;
  // Secrets and claims keep the marks: they may have had them before.
  const unmarked = objects.filter(
    (object) =>
      isAmong(object, moved) &&
      !['Secret', 'PersistentVolumeClaim', 'Namespace'].includes(object.kind) &&
      Object.keys(marks).every((key) => !(key in annotationsOf(object.raw))),
  );
  const commands = changeCommands(
    'annotate',
    unmarked,
    Object.keys(marks).map((key) => `${key}-`),
  );
  const unmarking = commands.length === 0 ? [] : [{ words: 'Remove the annotations, if they were set.', commands }];
  if (owner === undefined) return [...forgetLastApplySteps(handover), ...unmarking];
  const images = hasOtherImages ? ', and name the images of back.yaml there' : '';
  if (owner.tool === 'Helm') {
    const values = isAlone ? ` If Helm has forgotten the release, add --install and -f ${OLD_VALUES}.` : '';
    const words =
      `Give the objects back to Helm: restore the old values${images}. Run \`helm upgrade\` with ` +
      `--take-ownership, and in Helm 4 with --force-conflicts: kubectl has written the objects since.${values}`;
    return [{ words }, ...unmarking];
  }
  const remediation =
    owner.release === undefined
      ? ''
      : ' Leave out install.remediation:' +
        ' after a failed install it would uninstall the objects that Helm has taken back.';
  const reverting = `Revert your commits to ${ownerTitle(owner)}${images}, all in one commit.${remediation}`;
  return [
    ...(owner.tool === 'Argo CD' ? forgetLastApplySteps(handover) : []),
    { words: `${reverting} Wait until the cluster has it.` },
    { words: `Resume ${ownerTitle(owner)}.`, commands: resume(owner, release) },
    ...unmarking,
  ];
}
