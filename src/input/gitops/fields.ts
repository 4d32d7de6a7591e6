/**
 * The use that the plan makes of each field in the `spec` of Flux's and Argo CD's objects.
 * test/input/fields.suite.ts compares these tables with the tools' schemas.
 */
import { typed } from '../../manifest/api/typed';
import { deepMerge, isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { cached } from '../units/reader';
import { expandChoices } from '../units/glob';

export type FieldUse =
  | 'read'
  /** It changes no object, and not what happens to one. */
  | 'irrelevant'
  /** Not checked: with it, the tool can render other objects. */
  | 'rendering'
  /** Not checked if it changes, or a field that it names: the tool leaves those as they are in the cluster. */
  | 'ignoring'
  /** Not checked if it changes: it decides whether and where the tool works, as its rights and keys do. */
  | 'access';

/** Paths, separated by white space. A path stands for all fields below it, and `a.{b,c}` for `a.b a.c`. */
type FieldTable = { readonly [use in FieldUse]?: string };

const REFERENCE = '{apiVersion,kind,name,namespace}';

const KUSTOMIZATION: FieldTable = {
  read: `path sourceRef.${REFERENCE} targetNamespace namePrefix nameSuffix patches patchesStrategicMerge patchesJson6902
    images components ignoreMissingComponents commonMetadata.{labels,annotations} prune force suspend deletionPolicy
    postBuild.{substitute,substituteStrategy} postBuild.substituteFrom.{kind,name,optional} dependsOn.{name,namespace}`,
  irrelevant: 'interval retryInterval timeout wait healthChecks healthCheckExprs buildMetadata validation',
  ignoring: 'ignore',
  access: 'kubeConfig serviceAccountName decryption dependsOn.readyExpr',
};

const SOURCE_ACCESS = 'secretRef certSecretRef proxySecretRef serviceAccountName provider verify accessFrom suspend';

const HELM_CHART: FieldTable = {
  read: `chart version sourceRef.${REFERENCE} valuesFiles ignoreMissingValuesFiles`,
  irrelevant: 'interval timeout',
  rendering: 'valuesFile url ref',
  access: `${SOURCE_ACCESS} reconcileStrategy ignore insecure layerSelector`,
};

const HELM_ACTION: FieldTable = {
  read: `crds disableHooks disableSchemaValidation disableTakeOwnership disableWait serverSideApply strategy.name
    remediation.{retries,remediateLastFailure,strategy}`,
  irrelevant: 'timeout disableWaitForJobs strategy.retryInterval remediation.ignoreTestFailures',
  access: 'disableOpenAPIValidation',
};

const HELM_RELEASE: FieldTable = {
  read: `chartRef.${REFERENCE} releaseName targetNamespace storageNamespace suspend commonMetadata.{labels,annotations}
    values valuesFrom.{kind,name,optional,valuesKey,targetPath,literal} install.skipCRDs
    postRenderers.kustomize.{images,patches,patchesStrategicMerge,patchesJson6902}
    upgrade.{force,chartNameChangeStrategy}`,
  irrelevant: `interval timeout maxHistory persistentClient healthCheckExprs waitStrategy test driftDetection
    chart.{kind,metadata} install.{createNamespace,replace} upgrade.cleanupOnFail
    uninstall.{disableHooks,disableWait,keepHistory,timeout}`,
  // Of the preserved values, only those in the old version are known.
  rendering: 'upgrade.preserveValues',
  access: 'kubeConfig serviceAccountName dependsOn postRenderStrategy rollback uninstall.deletionPropagation',
};

const SOURCE: FieldTable = {
  read: 'url insecure type ref.{branch,tag,semver,name,commit,digest}',
  irrelevant: 'interval timeout gitImplementation',
  rendering: 'include ref.semverFilter',
  access: `${SOURCE_ACCESS} ignore sparseCheckout recurseSubmodules layerSelector passCredentials
    bucketName endpoint prefix region sts sourceRef`,
};

const ARGO_SOURCE: FieldTable = {
  read: `repoURL targetRevision path chart ref directory.{recurse,include,exclude}
    helm.{releaseName,namespace,kubeVersion,apiVersions,skipCrds,skipSchemaValidation,values,valuesObject,valueFiles}
    helm.{ignoreMissingValueFiles,fileParameters} helm.parameters.{name,value,forceString}
    kustomize.{namePrefix,nameSuffix,namespace,images,replicas,patches,components,ignoreMissingComponents}
    kustomize.{commonAnnotations,commonLabels,labelWithoutSelector,labelIncludeTemplates}`,
  irrelevant: 'name helm.skipTests',
  rendering: `plugin tagPrefix directory.disableExtensionFilter directory.jsonnet.{extVars,libs,tlas}
    kustomize.{commonAnnotationsEnvsubst,kubeVersion,apiVersions}`,
  access: 'helm.{version,passCredentials} kustomize.{version,forceCommonAnnotations,forceCommonLabels}',
};

/** The items of `syncOptions` count as fields: `Prune=false` is `syncOptions.Prune`. */
const APPLICATION: FieldTable = {
  read: `destination.{name,server,namespace} syncPolicy.automated.{enabled,prune}
    syncPolicy.syncOptions.{Prune,Delete,Replace,Force,ServerSideApply,RespectIgnoreDifferences}`,
  irrelevant: `info revisionHistoryLimit syncPolicy.retry syncPolicy.automated.selfHeal
    syncPolicy.syncOptions.{CreateNamespace,ApplyOutOfSyncOnly,PruneLast,SkipDryRunOnMissingResource}`,
  ignoring: 'ignoreDifferences',
  access: `project sourceHydrator.{syncSource,hydrateTo} syncPolicy.{managedNamespaceMetadata,automated.allowEmpty}
    syncPolicy.syncOptions.{Validate,FailOnSharedResource,PrunePropagationPolicy,ClientSideApplyMigration}`,
};

/** A generator whose result is not in the repository is named as a whole by generators.ts. */
const GENERATOR: FieldTable = {
  read: `selector list.{elements,elementsYaml,template} git.{repoURL,revision,pathParamPrefix,values,template}
    git.{files,directories}.{path,exclude} clusters clusterDecisionResource merge oci plugin pullRequest scmProvider`,
  irrelevant: 'git.requeueAfterSeconds',
};

/** The fields of the template are the fields of each generated Application. */
const APPLICATION_SET: FieldTable = {
  read: `template templatePatch goTemplate syncPolicy.{applicationsSync,preserveResourcesOnDeletion}
    generators.matrix.{template,generators.matrix}`,
  irrelevant: 'strategy',
  ignoring: 'ignoreApplicationDifferences',
  access: 'goTemplateOptions applyNestedSelectors preservedFields',
};

/** By kind, and by the prefix of their paths. */
const TABLES = new Map<string, Record<string, FieldTable>>([
  ['Kustomization', { '': KUSTOMIZATION }],
  ['HelmRelease', { '': HELM_RELEASE, 'chart.spec.': HELM_CHART, '{install,upgrade}.': HELM_ACTION }],
  ['HelmChart', { '': HELM_CHART }],
  ['GitRepository', { '': SOURCE }],
  ['HelmRepository', { '': SOURCE }],
  ['OCIRepository', { '': SOURCE }],
  ['Bucket', { '': SOURCE }],
  ['ExternalArtifact', { '': SOURCE }],
  ['Application', { '': APPLICATION, '{source,sources,sourceHydrator.drySource}.': ARGO_SOURCE }],
  ['ApplicationSet', { '': APPLICATION_SET, 'generators.{,matrix.generators.}': GENERATOR }],
]);

/** The use of each path of a kind. A `struct` has fields with uses of their own. */
const usesByPath = cached((kind) => {
  const uses = new Map<string, FieldUse | 'struct'>();
  for (const [prefix, table] of Object.entries(TABLES.get(kind) ?? {})) {
    for (const [use, patterns] of Object.entries(table)) {
      for (const path of patterns.split(/\s+/).flatMap((pattern) => expandChoices(prefix + pattern))) {
        uses.set(path, use as FieldUse);
        for (const { index } of path.matchAll(/\./g)) uses.set(path.slice(0, index), 'struct');
      }
    }
  }
  return uses;
});

export interface UnreadField {
  /** Below `spec`, without the indexes of lists. */
  readonly path: string;
  readonly value: Json;
  readonly use: Exclude<FieldUse, 'read' | 'irrelevant'> | 'unknown';
}

/** The fields that an object sets, and that are neither read nor irrelevant. */
export function unreadFields(raw: JsonObject): UnreadField[] {
  const uses = usesByPath(typed(raw, 'KubernetesObject').kind ?? '');
  const visit = (struct: Json | undefined, prefix: string): UnreadField[] => {
    if (Array.isArray(struct)) return struct.flatMap((item) => visit(item, prefix));
    if (!isObject(struct)) return [];
    return Object.entries(struct).flatMap(([name, value = null]) => {
      const path = prefix + name;
      const use = uses.get(path) ?? 'unknown';
      if (use === 'struct') return visit(value, `${path}.`);
      if (use === 'read' || use === 'irrelevant' || value === null) return [];
      const isOff = value === false || (Array.isArray(value) && value.length === 0);
      return isOff && use !== 'unknown' ? [] : [{ path, value, use }];
    });
  };
  return visit(raw.kind === 'Application' ? applicationFields(raw) : raw.spec, '');
}

function applicationFields(raw: JsonObject): JsonObject {
  const options = typed(raw, 'Application').spec?.syncPolicy?.syncOptions ?? [];
  const syncOptions = Object.fromEntries(options.map((option) => [option.split('=')[0], option]));
  const spec = deepMerge(objectOrEmpty(raw.spec), { syncPolicy: { syncOptions } });
  // Without this option, a sync also applies the ignored fields.
  return options.includes('RespectIgnoreDifferences=true') ? spec : { ...spec, ignoreDifferences: null };
}
