/**
 * The definitions in the folder `crds` of a chart. They are no objects of its release: Helm creates them at an install,
 * and never updates or deletes them (pkg/action/install.go:installCRDs). Flux follows `install.crds` and `upgrade.crds`
 * (helm-controller, internal/action/crds.go:applyCRDs).
 */
import type { PlanUnit, UnitVersion } from './unit';
import { plural } from '../../base/format';
import { type Applier, helmReleaseSpec } from '../../manifest/applier';
import { same } from '../../manifest/compare';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { apiGroup } from '../../manifest/registered';
import { definitionSpec } from '../apply/custom';
import type { Detail, ObjectPlan } from '../report';
import { detail, rejected } from '../rules/details';

export interface ChartDefinitions {
  /** Those that the cluster has after the change, as far as the release decides it. */
  readonly inCluster: readonly WrittenObject[];
  readonly rows: readonly ObjectPlan[];
}

/** `elsewhere`: the release leaves the definitions to somebody else. */
type Policy = 'elsewhere' | 'ignores' | 'creates' | 'replaces';

function policyOf(applier: Applier, isInstall: boolean): Policy {
  if (applier.tool !== 'Flux HelmRelease') return isInstall ? 'creates' : 'ignores';
  const { install = {}, upgrade = {} } = helmReleaseSpec(applier);
  const policy = isInstall ? install.crds : upgrade.crds;
  if (policy === 'CreateReplace') return 'replaces';
  if (policy !== undefined) return policy === 'Skip' ? 'elsewhere' : 'creates';
  const skipsInstall = install.crds === undefined ? install.skipCRDs : install.crds === 'Skip';
  return skipsInstall ? 'elsewhere' : 'creates';
}

/** @param isElsewhere whether other manifests of the repository have the definition, too */
export function chartDefinitions(
  { before, after }: PlanUnit,
  isElsewhere: (definition: WrittenObject) => boolean,
): ChartDefinitions {
  const { applier, crds = [] } = after;
  const policy = applier && policyOf(applier, before.applier === undefined);
  if (applier === undefined || policy === 'elsewhere' || after.refused) return { inCluster: [], rows: [] };
  const installed = new Map(before.crds?.map((crd) => [crd.name, crd]));
  // A definition that was among the templates is deleted by the upgrade, which has a row of its own.
  const templates = new Set(before.manifests.others.map(({ name }) => name));
  const own = crds.filter((crd) => !templates.has(crd.name) && !isElsewhere(crd));
  if (policy === 'replaces') {
    return { inCluster: own, rows: own.flatMap((crd) => lostVersion(installed.get(crd.name), crd)) };
  }
  const missing = policy === 'ignores' ? own.filter(({ name }) => !installed.has(name)) : [];
  const outdated = own.filter(
    (crd) => installed.has(crd.name) && !same(installed.get(crd.name)!.raw.spec, crd.raw.spec),
  );
  return {
    inCluster: own.filter((crd) => !missing.includes(crd)).map((crd) => installed.get(crd.name) ?? crd),
    rows: missing.length + outdated.length === 0 ? [] : [leftBehind(applier, outdated, missing, after)],
  };
}

/** apiextensions-apiserver, validation.go:ValidateCustomResourceDefinitionStoredVersions. */
function lostVersion(before: WrittenObject | undefined, after: WrittenObject): ObjectPlan[] {
  const stored = before && definitionSpec(before).versions?.find(({ storage }) => storage)?.name;
  if (stored === undefined || definitionSpec(after).versions?.some(({ name }) => name === stored)) return [];
  const message = `Invalid value: "${stored}": must appear in spec.versions`;
  const details = [
    detail('error', `status.storedVersions: ${message}`),
    detail('sync', 'the upgrade fails before Flux changes any object of the release'),
    detail('instead', `first upgrade to a chart that has both versions, and migrate the objects stored as ${stored}`),
  ];
  return [
    {
      kind: after.kind,
      name: after.name,
      namespace: after.namespace,
      outcome: 'refused',
      errors: [{ field: 'status.storedVersions', reason: 'FieldValueInvalid', message }],
      where: after.at(),
      changes: [`version ${stored} removed`],
      consequences: [rejected(details)],
    },
  ];
}

const defines = (definition: WrittenObject, resource: WrittenObject): boolean =>
  definition.name.endsWith(`.${apiGroup(resource)}`) && definitionSpec(definition).names.kind === resource.kind;

function notAppliedDetails({ tool, object }: Applier, lacking: string): Detail[] {
  if (tool === 'Flux HelmRelease') {
    return [
      detail('effect', `an upgrade by Flux does not update the directory crds, so the cluster lacks ${lacking}`),
      detail('instead', `write upgrade.crds: CreateReplace in HelmRelease ${objectName(object)}`),
    ];
  }
  return [
    detail('effect', `an upgrade by Helm does not apply the directory crds, so the cluster lacks ${lacking}`),
    detail('instead', 'first give the output of helm show crds to kubectl apply --server-side'),
  ];
}

/** One row for all definitions, because a chart changes many of them at once. */
function leftBehind(
  applier: Applier,
  outdated: readonly WrittenObject[],
  missing: readonly WrittenObject[],
  { manifests }: UnitVersion,
): ObjectPlan {
  const [{ kind, name, namespace }, ...others] = [...missing, ...outdated];
  const changes = [others.length === 0 ? 'not applied' : `not applied, like ${plural(others.length, 'other')}`];
  const row = { kind, name, namespace, where: applier.where, changes };
  const details = notAppliedDetails(applier, missing.length > 0 ? 'new kinds and fields' : 'new fields');
  const orphan = manifests.others.find((resource) => missing.some((definition) => defines(definition, resource)));
  if (orphan === undefined) {
    return {
      ...row,
      outcome: 'unchanged',
      errors: [],
      consequences: [{ rule: 'waiting', headline: 'WAITS', fails: false, details }],
    };
  }
  const message = `no matches for kind "${orphan.kind}" in version "${orphan.apiVersion}"`;
  return {
    ...row,
    outcome: 'refused',
    errors: [{ field: 'kind', reason: 'NotFound', message }],
    consequences: [rejected([detail('error', message), ...details])],
  };
}
