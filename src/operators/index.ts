/**
 * Facts about the custom resources and the settings of operators. They are rows, in `resources/`: `resource.ts`
 * describes the fields.
 */
import { withDefaults } from './changes';
import type { ClaimGroup, Resource, Rows, Settings } from './resource';
import { ACTIONS_RUNNERS } from './resources/actions-runners';
import { ARGO_CD } from './resources/argo-cd';
import { CLOUDNATIVE_PG } from './resources/cloudnative-pg';
import { ECK } from './resources/eck';
import { GRAFANA } from './resources/grafana';
import { KSERVE } from './resources/kserve';
import { OPENSHIFT_MONITORING } from './resources/openshift-monitoring';
import { PROMETHEUS_OPERATOR } from './resources/prometheus';
import { ROOK } from './resources/rook';
import { STRIMZI_KAFKA } from './resources/strimzi';
import type { JsonObject } from '../manifest/json';
import { toValue } from '../manifest/yaml/node';
import type { WrittenObject } from '../manifest/objects';
import { type Type, isKind } from '../manifest/registered';
import { object, textIf } from '../admission/values';
import { readYaml } from '../manifest/yaml';

export const RESOURCES: readonly Resource[] = [
  ...CLOUDNATIVE_PG,
  ...STRIMZI_KAFKA,
  ...ECK,
  ...PROMETHEUS_OPERATOR,
  ...ROOK,
  ...GRAFANA,
  ...KSERVE,
  ...ACTIONS_RUNNERS,
];

export const SETTINGS: readonly Settings[] = [...OPENSHIFT_MONITORING, ...ARGO_CD];

export const resourceOf = ({ apiVersion, kind }: Type): Resource | undefined =>
  RESOURCES.find((each) => each.kind === kind && apiVersion.startsWith(`${each.group}/`));

export const settingsOf = (written: WrittenObject): Settings | undefined =>
  SETTINGS.find(({ configMap }) => configMap === written.name && isKind(written, 'ConfigMap'));

/** The ConfigMap as the rows see it. Undefined if its document cannot be read. */
export function withDocument({ key }: Settings, configMap: JsonObject): JsonObject | undefined {
  if (key === undefined) return configMap;
  const { [key]: _, ...data } = object(configMap, 'data');
  const document = readYaml(textIf(object(configMap, 'data'), key) ?? '');
  if (document.problem !== undefined) return undefined;
  return { ...configMap, data, spec: document.node === undefined ? null : toValue(document.node) };
}

export const claimGroupsOf = (rows: Rows, written: JsonObject): readonly ClaimGroup[] =>
  rows.claims?.of(withDefaults(rows, written)) ?? [];
