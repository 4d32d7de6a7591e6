/**
 * Values in error messages, other than strings and numbers: JSON of the internal types from 1.34 on, Go's %#v before.
 */
import type { Printed } from './field';
import type { Json, JsonObject } from '../manifest/json';
import { byCodePoint } from '../manifest/text';
import { fieldOf, list, numberIf, object as fieldsIn, objectIf, pairs, text, texts } from './values';

/** Go prints the address of a pointer, which differs from run to run. Here it is always 0. */
const ADDRESS = '0x0';

export function labelsPrinted(of: JsonObject, name: string): Printed {
  const entries = pairs(of, name);
  if (entries.length === 0 && objectIf(of, name) === undefined) return { json: 'null', go: 'map[string]string(nil)' };
  return { json: json(fieldOf(of, name)), go: goMap(entries) };
}

function goMap(entries: readonly (readonly [string, string])[]): string {
  return `map[string]string{${entries.map(([key, value]) => `${json(key)}:${json(value)}`).join(', ')}}`;
}

export function textsPrinted(values: readonly string[]): Exclude<Printed, string | number | boolean> {
  return {
    json: values.length === 0 ? 'null' : json([...values]),
    go: values.length === 0 ? '[]string(nil)' : goTexts(values),
  };
}

function goTexts(values: readonly string[]): string {
  return `[]string{${values.map((value) => json(value)).join(', ')}}`;
}

export function selectorPrinted(selector: JsonObject): Printed {
  const expressions = list(selector, 'matchExpressions');
  const labels =
    objectIf(selector, 'matchLabels') === undefined ? 'map[string]string(nil)' : goMap(pairs(selector, 'matchLabels'));
  const expressionTexts = expressions.map((each) => {
    const values = fieldOf(each, 'values') === undefined ? '[]string(nil)' : goTexts(texts(each, 'values'));
    return `v1.LabelSelectorRequirement{Key:${json(text(each, 'key'))}, Operator:${json(text(each, 'operator'))}, Values:${values}}`;
  });
  const requirements =
    fieldOf(selector, 'matchExpressions') === undefined
      ? '[]v1.LabelSelectorRequirement(nil)'
      : `[]v1.LabelSelectorRequirement{${expressionTexts.join(', ')}}`;
  return {
    json: selectorJson(selector),
    go: `v1.LabelSelector{MatchLabels:${labels}, MatchExpressions:${requirements}}`,
  };
}

/** Fields in the order of the struct, and labels sorted by key. */
function selectorJson(selector: JsonObject): string {
  const parts: string[] = [];
  if (pairs(selector, 'matchLabels').length > 0) parts.push(`"matchLabels":${json(fieldOf(selector, 'matchLabels'))}`);
  const expressions = list(selector, 'matchExpressions').map((each) => {
    const values = texts(each, 'values');
    return `{"key":${json(text(each, 'key'))},"operator":${json(text(each, 'operator'))}${values.length === 0 ? '' : `,"values":${json([...values])}`}}`;
  });
  if (expressions.length > 0) parts.push(`"matchExpressions":[${expressions.join(',')}]`);
  return `{${parts.join(',')}}`;
}

export function intOrPercentPrinted(value: Json | undefined): Printed {
  return { json: json(value), go: goIntOrPercent(value) };
}

function goIntOrPercent(value: Json | undefined): string {
  return typeof value === 'number'
    ? `intstr.IntOrString{Type:0, IntVal:${value}, StrVal:""}`
    : `intstr.IntOrString{Type:1, IntVal:0, StrVal:${json(value)}}`;
}

const NODE_TERM = ['MatchExpressions', 'MatchFields'] as const;

const nodeRequirements = (term: JsonObject, name: (typeof NODE_TERM)[number]): readonly JsonObject[] =>
  list(term, name.replace('M', 'm'));

export function nodeTermPrinted(term: JsonObject): Printed {
  return { json: nodeTermJson(term), go: `core.NodeSelectorTerm${goNodeTerm(term)}` };
}

export function nodeTermsPrinted(terms: readonly JsonObject[]): Exclude<Printed, string | number | boolean> {
  const type = '[]core.NodeSelectorTerm';
  return terms.length === 0
    ? { json: 'null', go: `${type}(nil)` }
    : {
        json: `[${terms.map(nodeTermJson).join(',')}]`,
        go: `${type}{${terms.map((term) => `core.NodeSelectorTerm${goNodeTerm(term)}`).join(', ')}}`,
      };
}

function nodeTermJson(term: JsonObject): string {
  const fields = NODE_TERM.map((name) => {
    const requirements = nodeRequirements(term, name).map(
      (each) =>
        `{"Key":${json(each.key)},"Operator":${json(each.operator)},"Values":${textsPrinted(texts(each, 'values')).json}}`,
    );
    return `"${name}":${requirements.length === 0 ? 'null' : `[${requirements.join(',')}]`}`;
  });
  return `{${fields.join(',')}}`;
}

function goNodeTerm(term: JsonObject): string {
  const fields = NODE_TERM.map((name) => {
    const requirements = nodeRequirements(term, name).map(
      (each) =>
        `core.NodeSelectorRequirement{Key:${json(each.key)}, Operator:${json(each.operator)}, Values:${textsPrinted(texts(each, 'values')).go}}`,
    );
    const type = '[]core.NodeSelectorRequirement';
    return `${name}:${requirements.length === 0 ? `${type}(nil)` : `${type}{${requirements.join(', ')}}`}`;
  });
  return `{${fields.join(', ')}}`;
}

export const pointer = (value: Json | undefined, type: string): string =>
  value === undefined ? `(*${type})(nil)` : `(*${type})(${ADDRESS})`;

export function budgetPrinted(spec: JsonObject): Printed {
  const [least, most, policy] = ['minAvailable', 'maxUnavailable', 'unhealthyPodEvictionPolicy'].map((name) =>
    fieldOf(spec, name),
  );
  const selector = objectIf(spec, 'selector');
  return {
    json:
      `{"MinAvailable":${json(least)},"Selector":${selector === undefined ? 'null' : selectorJson(selector)},"MaxUnavailable":${json(most)},` +
      `"UnhealthyPodEvictionPolicy":${json(policy)}}`,
    go:
      `policy.PodDisruptionBudgetSpec{MinAvailable:${pointer(least, 'intstr.IntOrString')}, Selector:${pointer(selector, 'v1.LabelSelector')}, ` +
      `MaxUnavailable:${pointer(most, 'intstr.IntOrString')}, UnhealthyPodEvictionPolicy:${pointer(policy, 'policy.UnhealthyPodEvictionPolicyType')}}`,
  };
}

export function strategyPrinted(strategy: JsonObject): Printed {
  const block = objectIf(strategy, 'rollingUpdate');
  const type = json(text(strategy, 'type'));
  return {
    json: `{"Type":${type},"RollingUpdate":${block === undefined ? 'null' : blockJson(block)}}`,
    go: `apps.StatefulSetUpdateStrategy{Type:${type}, RollingUpdate:${pointer(block, 'apps.RollingUpdateStatefulSetStrategy')}}`,
  };
}

export const deploymentStrategyPrinted = (strategy: JsonObject): Printed =>
  surgingStrategyPrinted(strategy, 'DeploymentStrategy', 'RollingUpdateDeployment');

export const daemonSetStrategyPrinted = (strategy: JsonObject): Printed =>
  surgingStrategyPrinted(strategy, 'DaemonSetUpdateStrategy', 'RollingUpdateDaemonSet');

function surgingStrategyPrinted(strategy: JsonObject, struct: string, structOfBlock: string): Printed {
  const block = objectIf(strategy, 'rollingUpdate');
  const type = json(text(strategy, 'type'));
  const fields = ['MaxUnavailable', 'MaxSurge'].map(
    (name) => `"${name}":${json(fieldOf(block ?? {}, lowered(name)) ?? 0)}`,
  );
  return {
    json: `{"Type":${type},"RollingUpdate":${block === undefined ? 'null' : `{${fields.join(',')}}`}}`,
    go: `apps.${struct}{Type:${type}, RollingUpdate:${pointer(block, `apps.${structOfBlock}`)}}`,
  };
}

export function rollingUpdatePrinted(block: JsonObject): Printed {
  const most = fieldOf(block, 'maxUnavailable');
  const go = `apps.RollingUpdateStatefulSetStrategy{Partition:${numberIf(block, 'partition') ?? 0}, MaxUnavailable:${pointer(most, 'intstr.IntOrString')}}`;
  return { json: blockJson(block), go };
}

function blockJson(block: JsonObject): string {
  return `{"Partition":${numberIf(block, 'partition') ?? 0},"MaxUnavailable":${json(fieldOf(block, 'maxUnavailable'))}}`;
}

/** The fields of metadata in the order of Go's struct (meta/v1/types.go:ObjectMeta). Empty ones are left out. */
const METADATA = [
  'name',
  'generateName',
  'namespace',
  'selfLink',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'labels',
  'annotations',
  'ownerReferences',
  'finalizers',
  'managedFields',
];

/** Only for versions that print values as JSON: earlier ones do not print claim templates. */
export function claimTemplatesPrinted(spec: JsonObject): Printed {
  if (fieldOf(spec, 'volumeClaimTemplates') === undefined) return { json: 'null', go: '' };
  return { json: `[${list(spec, 'volumeClaimTemplates').map(claimJson).join(',')}]`, go: '' };
}

/** The internal type of a claim (core/types.go:PersistentVolumeClaim), with an empty status. */
function claimJson(claim: JsonObject): string {
  const [metadata, spec] = [fieldsIn(claim, 'metadata'), fieldsIn(claim, 'spec')];
  const resources = fieldsIn(spec, 'resources');
  const metadataFields = METADATA.filter((name) => !isNothing(fieldOf(metadata, name))).map(
    (name) => `"${name}":${json(fieldOf(metadata, name))}`,
  );
  const selector = objectIf(spec, 'selector');
  const fields = [
    `"AccessModes":${textsPrinted(texts(spec, 'accessModes')).json}`,
    `"Selector":${selector === undefined ? 'null' : selectorJson(selector)}`,
    `"Resources":{"Limits":${json(fieldOf(resources, 'limits'))},"Requests":${json(fieldOf(resources, 'requests'))}}`,
    `"VolumeName":${json(text(spec, 'volumeName'))}`,
    ...['StorageClassName', 'VolumeMode'].map((name) => `"${name}":${json(fieldOf(spec, lowered(name)))}`),
    `"DataSource":${sourceJson(objectIf(spec, 'dataSource'), ['APIGroup', 'Kind', 'Name'])}`,
    `"DataSourceRef":${sourceJson(objectIf(spec, 'dataSourceRef'), ['APIGroup', 'Kind', 'Name', 'Namespace'])}`,
    `"VolumeAttributesClassName":${json(fieldOf(spec, 'volumeAttributesClassName'))}`,
  ];
  return `{${[...metadataFields, `"Spec":{${fields.join(',')}}`, `"Status":${NEW_CLAIM}`].join(',')}}`;
}

const NEW_CLAIM = `{"Phase":"Pending",${[
  'AccessModes',
  'Capacity',
  'Conditions',
  'AllocatedResources',
  'AllocatedResourceStatuses',
  'CurrentVolumeAttributesClassName',
  'ModifyVolumeStatus',
  'HealthStatus',
]
  .map((name) => `"${name}":null`)
  .join(',')}}`;

const isNothing = (value: Json | undefined): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  value === 0 ||
  (typeof value === 'object' && Object.keys(value).length === 0);

const lowered = (name: string): string => (name === 'APIGroup' ? 'apiGroup' : name[0].toLowerCase() + name.slice(1));

const sourceJson = (source: JsonObject | undefined, names: readonly string[]): string =>
  source === undefined
    ? 'null'
    : `{${names.map((name) => `"${name}":${json(fieldOf(source, lowered(name)))}`).join(',')}}`;

export function servicePortPrinted(port: JsonObject): Printed {
  const [protocol, number] = [json(text(port, 'protocol')), numberIf(port, 'port') ?? 0];
  return {
    json: `{"Name":"","Protocol":${protocol},"AppProtocol":null,"Port":${number},"TargetPort":0,"NodePort":0}`,
    go: `core.ServicePort{Name:"", Protocol:${protocol}, AppProtocol:(*string)(nil), Port:${number}, TargetPort:${goIntOrPercent(0)}, NodePort:0}`,
  };
}

/** JSON as Go writes it: maps sorted by key. */
export function json(value: Json | undefined): string {
  if (value === undefined || value === null) return 'null';
  if (Array.isArray(value)) return `[${value.map(json).join(',')}]`;
  if (typeof value !== 'object') {
    return JSON.stringify(value).replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
  }
  const object = value as JsonObject;
  return `{${Object.keys(object)
    .sort(byCodePoint)
    .map((key) => `${JSON.stringify(key)}:${json(object[key])}`)
    .join(',')}}`;
}
