/**
 * A change for each row of src/plan/tools/table.ts, with its result. table.test.ts compares `plan` with the result, and
 * tools.suite.ts compares it with the real tool.
 */
import { type Manifest, type Version, applierOf, inNamespace, merged, sideOf } from './versions';
import { type Plan, planOfUnits } from '../../src/plan';
import type { Controller } from '../../src/plan/tools/row';
import { NOT_CREATED_AGAIN, OBJECT_STAYS } from '../messages';

/** The state of an object after the change. */
export type Result = 'as it was' | 'updated' | 'deleted' | 'recreated';

/** The calls of Helm and of fluxcd/pkg/ssa that Flux's controllers make, as their source reads. */
export type Call = 'upgrade' | 'uninstall' | 'install' | 'rollback' | 'apply' | 'prune' | 'finalize';

export interface Trial {
  /** The ids of its rows, and after a comma what is special about the trial. */
  readonly name: string;
  readonly tool: Controller;
  readonly old: Version;
  /** Absent if the applier is removed. */
  readonly new?: Version;
  /** Of the first old object. */
  readonly result: Result;
  /** Of the other old objects, which the plan describes only in words. */
  readonly others?: readonly Result[];
  /** @default - upgrade, or apply and prune; uninstall or finalize if the applier is removed */
  readonly calls?: readonly Call[];
  /** Shell commands for the live objects before the change. */
  readonly prepare?: string;
  /** The change removes the ApplicationSet, and not only its element. */
  readonly removesSet?: true;
}

/** Its class binds at once, so that no pod is needed. The label shows whether an update has arrived. */
export const claim = (metadata: Manifest = {}, spec: Manifest = {}): Manifest => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: merged({ name: 'data', labels: { version: 'old' } }, metadata),
  spec: {
    storageClassName: 'immediate',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    ...spec,
  },
});

export const definition = (group: string, kind: string): Manifest => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${kind.toLowerCase()}s.${group}` },
  spec: {
    group,
    scope: 'Namespaced',
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { 'type': 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
});

const annotated = (key: string, value: string): Manifest => ({ annotations: { [key]: value } });
const argo = (options: string): Manifest => annotated('argocd.argoproj.io/sync-options', options);
const argoHook = (value: string): Manifest => annotated('argocd.argoproj.io/hook', value);
const flux = (name: string, value: string): Manifest => annotated(`kustomize.toolkit.fluxcd.io/${name}`, value);
const asLabels = ({ annotations }: Manifest): Manifest => ({ labels: annotations });
const helmHook = (events: string): Manifest => annotated('helm.sh/hook', events);
export const KEEP = annotated('helm.sh/resource-policy', 'keep');
const options = (...syncOptions: string[]): Manifest => ({ spec: { syncPolicy: { syncOptions } } });
/** A forced apply does not wait for the finalizer of a PVC, so its sync may fail after the deletion. The next one creates it. */
const RETRIES: Manifest = { spec: { syncPolicy: { retry: { limit: 5, backoff: { duration: '2s' } } } } };
const remediation = (fields: Manifest): Manifest => ({ spec: { upgrade: { remediation: fields } } });

const changed = (object: Manifest): Manifest => merged(object, { metadata: { labels: { version: 'new' } } });
const refused = (metadata?: Manifest): Manifest => changed(claim(metadata, { accessModes: ['ReadWriteMany'] }));
const OTHER = claim({ name: 'other' });
const INVALID = claim({ name: 'invalid' }, { accessModes: ['Often'] });
const DROPPED = claim({ name: 'dropped' });

type Change = Pick<Trial, 'old' | 'new'>;

const both = (old: Manifest[], now: Manifest[], settings?: Manifest): Change => ({
  old: { objects: old, settings },
  new: { objects: now, settings },
});
const drop = (metadata?: Manifest, settings?: Manifest): Change => both([claim(metadata)], [], settings);
const remove = (metadata?: Manifest, settings?: Manifest): Change => ({
  old: { objects: [claim(metadata)], settings },
});
const update = (metadata?: Manifest, settings?: Manifest): Change =>
  both([claim(metadata)], [changed(claim(metadata))], settings);
const refuse = (metadata?: Manifest, settings?: Manifest): Change =>
  both([claim(metadata)], [refused(metadata)], settings);
const reconfigure = (now: Partial<Version>, metadata?: Manifest): Change => ({
  old: { objects: [claim(metadata)] },
  new: { objects: [changed(claim(metadata))], ...now },
});
const refuseAmongOthers = (settings?: Manifest): Change =>
  both([claim(), OTHER, DROPPED], [refused(), changed(OTHER)], settings);

const SMALL = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'large', labels: { version: 'old' } } };
const enlarge = (settings?: Manifest): Change =>
  both([SMALL], [changed({ ...SMALL, data: { text: 'x'.repeat(300_000) } })], settings);

type Line = [name: string, change: Change, result: Result, more?: Partial<Trial>];

const trialsOf = (tool: Controller, lines: readonly Line[]): Trial[] =>
  lines.map(([name, change, result, more]) => ({ name, tool, ...change, result, ...more }));

const REINSTALL: Partial<Trial> = { calls: ['uninstall', 'install'] };
const REMEDIATE: Partial<Trial> = { calls: ['upgrade', 'uninstall', 'install'] };
const UNINSTALLS = remediation({ retries: 1, strategy: 'uninstall' });
const DELETES_NONE = { spec: { syncPolicy: { applicationsSync: 'create-update' } } };
const NOT_INSTALLED = { new: { objects: [], settings: { installed: false } } };

export const TRIALS: readonly Trial[] = [
  ...trialsOf('kubectl', [['kubectl-dropped', drop(), 'as it was']]),
  ...trialsOf('Helm', [
    ['helm-dropped', drop(), 'deleted'],
    ['helm-dropped, with the mark of Flux', drop(flux('prune', 'disabled')), 'deleted'],
    ['helm-dropped-keep', drop(KEEP), 'as it was'],
    ['helm-dropped-hook', drop(helmHook('pre-install')), 'as it was'],
    ['helmfile-removed', remove(), 'as it was'],
    ['helmfile-not-installed', { ...remove(), ...NOT_INSTALLED }, 'deleted'],
    ['helmfile-force', update({}, { force: true }), 'as it was'],
    ['helmfile-other-owner', reconfigure({ settings: { name: 'other' } }), 'as it was'],
    ['helm-upgrade-hook', update(helmHook('pre-install,pre-upgrade')), 'recreated'],
    [
      'helm-upgrade-hook, unchanged',
      both([claim(helmHook('pre-install,pre-upgrade'))], [claim(helmHook('pre-install,pre-upgrade'))]),
      'recreated',
    ],
    ['helm-other-hook', refuse(helmHook('pre-install')), 'as it was'],
    ['helm-becomes-hook', both([claim()], [claim(helmHook('pre-install'))]), 'deleted'],
    ['helm-refused', refuseAmongOthers(), 'as it was', { others: ['updated', 'as it was'] }],
    ['helm-large', enlarge(), 'updated'],
  ]),
  ...trialsOf('Flux HelmRelease', [
    ['release-removed', remove(), 'deleted'],
    ['release-suspended', remove({}, { spec: { suspend: true } }), 'as it was', { calls: [] }],
    [
      'helm-uninstalled, with keep only on the live object',
      remove(),
      'deleted',
      {
        prepare: 'kubectl annotate pvc data helm.sh/resource-policy=keep',
      },
    ],
    ['helm-uninstalled-keep', remove(KEEP), 'as it was'],
    ['helm-uninstalled-hook', remove(helmHook('pre-install')), 'as it was'],
    ['release-name', reconfigure({ settings: { spec: { releaseName: 'other' } } }), 'recreated', REINSTALL],
    [
      'release-name, with keep',
      reconfigure({ settings: { spec: { releaseName: 'other' } } }, KEEP),
      'updated',
      REINSTALL,
    ],
    ['release-namespace', reconfigure({ settings: { spec: { targetNamespace: 'default' } } }), 'recreated', REINSTALL],
    [
      'release-storage',
      reconfigure({ settings: { spec: { storageNamespace: 'kube-public' } } }),
      'recreated',
      REINSTALL,
    ],
    ['release-chart', reconfigure({ chart: 'other' }), 'recreated', REINSTALL],
    [
      'release-chart, in place',
      reconfigure({
        chart: 'other',
        settings: { spec: { upgrade: { chartNameChangeStrategy: 'InPlaceUpdate' } } },
      }),
      'updated',
    ],
    [
      'release-remediation-uninstalls',
      refuseAmongOthers(UNINSTALLS),
      'recreated',
      {
        ...REMEDIATE,
        others: ['recreated', 'as it was'],
      },
    ],
    [
      'release-remediation-uninstalls, with keep in the failed upgrade',
      both([OTHER, claim()], [changed(merged(OTHER, { metadata: KEEP })), refused()], UNINSTALLS),
      'updated',
      REMEDIATE,
    ],
    [
      'release-install-remediation',
      {
        old: { objects: [claim(KEEP)] },
        new: {
          objects: [changed(claim()), INVALID],
          settings: { spec: { releaseName: 'other', install: { remediation: { retries: 1 } } } },
        },
      },
      'recreated',
      { calls: ['uninstall', 'install', 'uninstall', 'install'] },
    ],
    [
      'helm-install-refused',
      {
        old: { objects: [claim(KEEP)] },
        new: { objects: [changed(claim()), INVALID], settings: { spec: { releaseName: 'other' } } },
      },
      'updated',
      REINSTALL,
    ],
    [
      'release-rolls-back',
      refuseAmongOthers(remediation({ retries: 1 })),
      'as it was',
      {
        calls: ['upgrade', 'rollback'],
        others: ['as it was', 'as it was'],
      },
    ],
  ]),
  ...trialsOf('Flux Kustomization', [
    ['flux-dropped-deletes', drop(), 'deleted'],
    ['flux-dropped-deletes, with the marks of others', drop(merged(KEEP, argo('Prune=false'))), 'deleted'],
    ['flux-dropped-prune-disabled', drop(flux('prune', 'disabled')), 'as it was'],
    ['flux-dropped-prune-disabled, as a label', drop(asLabels(flux('prune', 'Disabled'))), 'as it was'],
    ['flux-dropped-not-reconciled', drop(flux('reconcile', 'disabled')), 'as it was'],
    ['flux-prune-false', drop({}, { spec: { prune: false } }), 'as it was', { calls: ['apply'] }],
    ['flux-removed', remove(), 'deleted'],
    ['flux-uninstalled-deletes', remove({}, { spec: { prune: false, deletionPolicy: 'Delete' } }), 'deleted'],
    ['flux-uninstalled-prune-disabled', remove(flux('prune', 'disabled')), 'as it was'],
    ['flux-uninstalled-not-reconciled', remove(flux('ssa', 'Ignore')), 'as it was'],
    ['flux-orphan', remove({}, { spec: { deletionPolicy: 'Orphan' } }), 'as it was', { calls: [] }],
    ['flux-mirror-prune', remove({}, { spec: { prune: false } }), 'as it was', { calls: [] }],
    ['flux-skips', update(flux('ssa', 'IfNotPresent')), 'as it was'],
    ['flux-force', refuse(flux('force', 'Enabled')), 'recreated'],
    ['flux-force, on the live object', both([claim(asLabels(flux('force', 'enabled')))], [refused()]), 'recreated'],
    ['flux-force, of the Kustomization', refuse({}, { spec: { force: true } }), 'recreated'],
    [
      'flux-force, for an invalid object',
      both([claim()], [changed(claim({}, { accessModes: ['Often'] }))], { spec: { force: true } }),
      'deleted',
    ],
    ['flux-refused', refuseAmongOthers(), 'as it was', { others: ['as it was', 'as it was'] }],
    ['flux-refused, with the mark of Argo CD', refuse(argo('Force=true')), 'as it was'],
    ['flux-large', enlarge(), 'updated'],
  ]),
  ...trialsOf('Argo CD', [
    ['argo-dropped', drop(merged(KEEP, argo('prune=false,Delete=false'))), 'deleted'],
    ['argo-prune-false', drop(argo('Prune=false')), 'as it was'],
    ['argo-prune-false, of the Application', drop({}, options('Prune=false')), 'as it was'],
    ['argo-dropped-hook', drop(helmHook('pre-install')), 'as it was'],
    ['argo-no-automated-pruning', drop({}, { spec: { syncPolicy: { automated: { prune: false } } } }), 'as it was'],
    ['argo-removed', remove(argo('Prune=false')), 'deleted'],
    ['argo-uninstalled', remove(helmHook('pre-install')), 'deleted'],
    ['argo-no-finalizer', remove({}, { metadata: { finalizers: [] } }), 'as it was'],
    ['argo-delete-false', remove(argo('Delete=false')), 'as it was'],
    ['argo-delete-false, of the Application', remove({}, options('Delete=false')), 'as it was'],
    ['argo-helm-keep', remove(KEEP), 'as it was'],
    ['argo-definition', { old: { objects: [definition('argo.test', 'Widget')] } }, 'as it was'],
    ['argo-skips', both([claim()], [changed(claim(argoHook('Skip')))]), 'as it was'],
    ['argo-becomes-hook', both([claim()], [claim(helmHook('pre-rollback'))]), 'deleted'],
    ['argo-hook', update(argoHook('PreSync')), 'recreated'],
    [
      'argo-hook, of Helm, unchanged, and beside one of Argo CD',
      both(
        [claim(helmHook('pre-install')), merged(SMALL, { metadata: argoHook('PreSync') })],
        [claim(helmHook('pre-install')), merged(SMALL, { metadata: argoHook('PreSync') })],
      ),
      'recreated',
    ],
    ['argo-force-replace', both([claim(argo('Force=true'))], [changed(claim(argo('Replace=true')))]), 'recreated'],
    [
      'argo-force-replace, unchanged',
      both([claim(argo('Force=true'))], [claim(argo('Force=true'))], options('Replace=true')),
      'recreated',
    ],
    ['argo-replace', update({}, options('Replace=true')), 'as it was'],
    ['argo-force-server-side', both([claim()], [changed(claim(argo('Force=true,ServerSideApply=true')))]), 'as it was'],
    [
      'argo-force-server-side, of the Application',
      both([claim()], [changed(claim(argo('Force=true')))], options('ServerSideApply=true')),
      'as it was',
    ],
    [
      'argo-force-server-side, with Force on the live object',
      both([claim(argo('Force=true'))], [changed(claim(argo('ServerSideApply=true')))]),
      'as it was',
    ],
    [
      'argo-force-server-side, without Force as advised',
      both([claim()], [changed(claim(argo('ServerSideApply=true')))]),
      'updated',
    ],
    ['argo-force', refuse(argo('Force=true'), RETRIES), 'recreated'],
    ['argo-refused', refuseAmongOthers(options('Force=true')), 'as it was', { others: ['updated', 'deleted'] }],
    [
      'argo-refused, with Force on the server side',
      both([claim()], [refused(argo('Force=true,ServerSideApply=true'))]),
      'as it was',
    ],
    ['argo-large', enlarge(options('ServerSideApply=true')), 'updated'],
    ['argo-large, on the client side', enlarge(), 'as it was'],
  ]),
  ...trialsOf('ApplicationSet', [
    ['set-dropped and set-adds-finalizer', remove(), 'deleted'],
    ['set-removed and set-uninstalled', remove({}, DELETES_NONE), 'deleted', { removesSet: true }],
    ['set-preserves', remove({}, { spec: { syncPolicy: { preserveResourcesOnDeletion: true } } }), 'as it was'],
    ['set-deletes-none', remove({}, DELETES_NONE), 'as it was'],
  ]),
];

export const namespaceOf = (trial: Trial): string => `trial-${TRIALS.indexOf(trial)}`;

/** With a ConfigMap that changes, so that every tool has something to apply. */
export const objectsOf = (trial: Trial, side: 'old' | 'new'): Manifest[] =>
  inNamespace(namespaceOf(trial), [
    ...trial[side]!.objects,
    ...(trial[side]!.settings?.installed === false
      ? []
      : [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'version' }, data: { side } }]),
  ]);

export function planOf(trial: Trial): Plan {
  const { tool, old, new: now, removesSet: isRemoved } = trial;
  const before = applierOf(tool, namespaceOf(trial), old);
  const parent = before.parent && { ...before.parent, isRemoved };
  // An entry of a helmfile is known by its name.
  const isGone = now === undefined || (tool === 'Helm' && now.settings?.name !== undefined);
  return planOfUnits([
    {
      before: sideOf(objectsOf(trial, 'old'), isGone ? { ...before, parent, isRemoved: true } : before),
      after: now === undefined ? sideOf([]) : sideOf(objectsOf(trial, 'new'), applierOf(tool, namespaceOf(trial), now)),
    },
  ]);
}

/** The result for the first old object, as a reader of the plan takes it. */
export function predicted(trial: Trial): Result {
  const {
    kind,
    metadata: { name },
  } = trial.old.objects[0];
  const {
    outcome,
    data,
    consequences = [],
  } = planOf(trial).objects.find((each) => each.kind === kind && each.name === name)!;
  const lines = consequences
    .flatMap(({ details }) => details)
    .flatMap((each) => each.lines)
    .join('\n');
  const has = (rule: string): boolean => consequences.some((each) => each.rule === rule);
  if (outcome === 'left')
    return (data === undefined ? !lines.includes(OBJECT_STAYS) : data === 'deleted') ? 'deleted' : 'as it was';
  if (has('recreated')) return lines.includes(NOT_CREATED_AGAIN) ? 'deleted' : 'recreated';
  return has('rejected') || has('waiting') || outcome === 'unchanged' ? 'as it was' : 'updated';
}
