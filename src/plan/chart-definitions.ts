/**
 * The definitions in the folder `crds` of a chart. They are no objects of its release: Helm creates them at an install,
 * and never updates or deletes them (pkg/action/install.go:installCRDs). Flux follows `install.crds` and `upgrade.crds`
 * (helm-controller, internal/action/crds.go:applyCRDs).
 */
import { detail } from './consequences/rule';
import type { ObjectPlan } from './report';
import type { Read } from './served';
import { settingOf } from './tools/conditions';
import { plural } from '../base/format';
import type { Applier } from '../manifest/applier';
import type { JsonObject, WrittenObject } from '../manifest/objects';
import { flag, list, object, same, text } from '../manifest/values';

export interface ChartDefinitions {
  /** Those that the cluster has after the change, as far as the release decides it. */
  readonly inCluster: readonly WrittenObject[];
  readonly rows: readonly ObjectPlan[];
}

/** `elsewhere`: the release leaves the definitions to somebody else. */
type Policy = 'elsewhere' | 'ignores' | 'creates' | 'replaces';

function policyOf(applier: Applier, isInstall: boolean): Policy {
  if (applier.tool !== 'Flux HelmRelease') return isInstall ? 'creates' : 'ignores';
  const [install, upgrade] = ['install', 'upgrade'].map((action) => settingOf(applier, `spec.${action}.crds`));
  const skipsInstall = install === 'Skip' || (install === undefined && settingOf(applier, 'spec.install.skipCRDs'));
  const policy = isInstall ? install : upgrade;
  if (policy === 'CreateReplace') return 'replaces';
  return policy === 'Skip' || (skipsInstall && policy === undefined) ? 'elsewhere' : 'creates';
}

const specOf = ({ raw }: WrittenObject): JsonObject => object(raw, 'spec');

/** @param isElsewhere whether other manifests of the repository have the definition, too */
export function chartDefinitions(
  old: Read,
  written: Read,
  isElsewhere: (definition: WrittenObject) => boolean,
): ChartDefinitions {
  const { applier, crds = [] } = written;
  const policy = applier && policyOf(applier, old.applier === undefined);
  if (applier === undefined || policy === 'elsewhere' || written.refused) return { inCluster: [], rows: [] };
  const before = new Map((old.crds ?? []).map((each) => [each.name, each]));
  // A definition that was among the templates is deleted by the upgrade, which has a row of its own.
  const templates = new Set(old.manifests.others.map(({ name }) => name));
  const own = crds.filter((each) => !templates.has(each.name) && !isElsewhere(each));
  if (policy === 'replaces') {
    return { inCluster: own, rows: own.flatMap((each) => lostVersion(before.get(each.name), each)) };
  }
  const missing = policy === 'ignores' ? own.filter(({ name }) => !before.has(name)) : [];
  const outdated = own.filter((each) => before.has(each.name) && !same(specOf(before.get(each.name)!), specOf(each)));
  return {
    inCluster: own.filter((each) => !missing.includes(each)).map((each) => before.get(each.name) ?? each),
    rows: missing.length + outdated.length === 0 ? [] : [leftBehind(applier, outdated, missing, written)],
  };
}

/** apiextensions-apiserver, validation.go:ValidateCustomResourceDefinitionStoredVersions. */
function lostVersion(old: WrittenObject | undefined, written: WrittenObject): ObjectPlan[] {
  const stored = old && list(specOf(old), 'versions').find((version) => flag(version, 'storage'))?.name;
  if (stored === undefined || list(specOf(written), 'versions').some(({ name }) => name === stored)) return [];
  const message = `Invalid value: "${stored}": must appear in spec.versions`;
  const details = [
    detail('error', `status.storedVersions: ${message}`),
    detail('sync', 'the upgrade fails before Flux changes any object of the release'),
    detail('instead', `first upgrade to a chart that has both versions, and migrate the objects stored as ${stored}`),
  ];
  return [
    {
      kind: written.kind,
      name: written.name,
      namespace: written.namespace,
      outcome: 'refused',
      errors: [{ field: 'status.storedVersions', reason: 'FieldValueInvalid', message }],
      where: written.at(),
      changes: [`version ${stored} removed`],
      consequences: [{ rule: 'rejected', headline: 'REJECTED', fails: true, details }],
    },
  ];
}

const defines = (definition: WrittenObject, { apiVersion, kind }: WrittenObject): boolean =>
  definition.name.endsWith(`.${apiVersion.split('/')[0]}`) && object(specOf(definition), 'names').kind === kind;

/** One row for all definitions, because a chart changes many of them at once. */
function leftBehind(
  applier: Applier,
  outdated: readonly WrittenObject[],
  missing: readonly WrittenObject[],
  { manifests }: Read,
): ObjectPlan {
  const [first, ...others] = [...missing, ...outdated];
  const orphan = manifests.others.find((each) => missing.some((definition) => defines(definition, each)));
  const isFlux = applier.tool === 'Flux HelmRelease';
  const effect = `an upgrade by ${isFlux ? 'Flux' : 'Helm'} does not ${isFlux ? 'update' : 'apply'} the folder crds`;
  const message = orphan && `no matches for kind "${orphan.kind}" in version "${orphan.apiVersion}"`;
  const details = [
    ...(message === undefined ? [] : [detail('error', message)]),
    detail('effect', `${effect}, so the cluster lacks ${missing.length > 0 ? 'new kinds and fields' : 'new fields'}`),
    detail(
      'instead',
      isFlux
        ? `write upgrade.crds: CreateReplace in HelmRelease ${text(object(applier.object, 'metadata'), 'name')}`
        : 'first give the output of helm show crds to kubectl apply --server-side',
    ),
  ];
  return {
    kind: first.kind,
    name: first.name,
    namespace: first.namespace,
    outcome: message === undefined ? 'unchanged' : 'refused',
    errors: message === undefined ? [] : [{ field: 'kind', reason: 'NotFound', message }],
    where: applier.where,
    changes: [others.length === 0 ? 'not applied' : `not applied, like ${plural(others.length, 'other')}`],
    consequences: [
      message === undefined
        ? { rule: 'waiting', headline: 'WAITS', fails: false, details }
        : { rule: 'rejected', headline: 'REJECTED', fails: true, details },
    ],
  };
}
