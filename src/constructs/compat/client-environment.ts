import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { AppIndex, RenderedWorkload } from '../render/app-index';
import { containersOf, differ, podOf, Variable } from '../render/workloads';
import { warn } from '../validation/refuse';

/** The variables that `clientEnvironment` has returned, and the database that they lead to. */
export interface HandedOut {
  readonly database: IConstruct;
  readonly set: ApiObject;
  /** The names of the Services for clients. */
  readonly services: readonly string[];
  readonly variables: readonly kplus.EnvValue[];
}

/**
 * The workloads of the app that were given these variables, or that have the address or the password from them. Warns
 * of those in another namespace, where the address may not resolve.
 */
export function usersOf(handedOut: HandedOut): ApiObject[] {
  const { database, variables } = handedOut;
  if (variables.length === 0) return [];
  const index = AppIndex.of(database);
  index.noteSynthesis(database);
  const holders = variables.flatMap((variable) => index.holdersOf(variable));
  const users = new Set([...holders, ...findByValue(handedOut, index)]);
  return [...users].filter((object) => !isPartOf(database, object));
}

/** The values of the variables that name a Service. */
export function addressesIn({ services, variables }: HandedOut): string[] {
  const values = new Set(variables.map(({ value }) => String(value)));
  return [...values].filter((value) => services.some((name) => value.includes(name)));
}

/** Copies of the variables, as in a plain ApiObject, do not say which of several equal databases they lead to. */
function findByValue(handedOut: HandedOut, index: AppIndex): ApiObject[] {
  const { set, variables } = handedOut;
  const addresses = addressesIn(handedOut);
  const passwords = variables.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef ?? []);
  const isPassword = ({ valueFrom }: Variable): boolean =>
    passwords.some(({ name, key }) => name === valueFrom?.secretKeyRef?.name && key === valueFrom?.secretKeyRef?.key);
  const telltales = new Set<string>([...addresses, ...passwords.map(({ name }) => name)]);
  const candidates = new Set([...telltales].flatMap((value) => index.workloadsWith(value)));
  const usesNamesake = namesakeTest(handedOut, index);

  const users: ApiObject[] = [];
  for (const workload of candidates) {
    const { object } = workload;
    if (usesNamesake(object)) continue;
    const env = variablesOf(workload);
    const hasAddress = env.some(({ value }) => value !== undefined && addresses.includes(value));
    const hasPassword = env.some(isPassword) && !isServer(workload) && !usesOnlyAnother(workload, set, index);
    if (!hasAddress && !hasPassword) continue;
    const isNear = !differ(set.metadata.namespace, object.metadata.namespace);
    if (isNear || namesNamespace(workload, handedOut)) users.push(object);
    else if (hasAddress) warnOfNamespace(object, handedOut);
  }
  return users;
}

/**
 * Databases may share the Secret of a role. A pod with the address of another one is no client of this one, unless it
 * names this one too, or could have its address from a ConfigMap or a whole Secret.
 */
function usesOnlyAnother(workload: RenderedWorkload, set: ApiObject, index: AppIndex): boolean {
  if (!variablesOf(workload).some(({ value }) => index.addresses.has(String(value)))) return false;
  const spec = JSON.stringify(podOf(workload.json)!.spec);
  return !spec.includes(`${set.name}-`) && !/"(configMap|configMapKeyRef|envFrom|secret)":/.test(spec);
}

/** Stages have databases of the same name. Equal variables lead to the nearest one: by namespace, then by chart. */
function namesakeTest({ database, set, services }: HandedOut, index: AppIndex): (workload: ApiObject) => boolean {
  const namesakes = services
    .flatMap((name) => index.objectsNamed(name))
    .filter((object) => object.kind === 'Service' && !isPartOf(database, object));
  const namespaces = new Set(namesakes.map(({ metadata }) => metadata.namespace));
  const charts = new Set(namesakes.map(({ chart }) => chart));
  return ({ chart, metadata: { namespace } }) => {
    if (!namespaces.has(namespace)) return false;
    if (namespace !== undefined && namespace !== set.metadata.namespace) return true;
    return chart !== set.chart && charts.has(chart);
  };
}

/** Whether the pods add the namespace of the servers to their address, in a variable or as a search domain. */
function namesNamespace(workload: RenderedWorkload, { set, services }: HandedOut): boolean {
  const { namespace } = set.metadata;
  // The parenthesis ends a reference such as $(PGHOST).
  const longNames = [...services, ')'].map((host) => `${host}.${namespace}`);
  if (variablesOf(workload).some(({ value }) => longNames.some((name) => String(value).includes(name)))) return true;
  const searches = podOf(workload.json)?.spec.dnsConfig?.searches ?? [];
  return searches.some((domain) => domain.startsWith(`${namespace}.svc`));
}

function warnOfNamespace(workload: ApiObject, { database, set }: HandedOut): void {
  const { namespace } = set.metadata;
  warn(
    workload,
    `it is in the namespace '${workload.metadata.namespace}', and has the clientEnvironment of ${database.node.path} ` +
      `in '${namespace}'`,
    'there the host name does not resolve, and the Secret cannot be read, unless you provide both',
    `Move it to '${namespace}', or copy the Secret to its namespace and write connect(workload, { secretName })`,
  );
}

function variablesOf({ json }: RenderedWorkload): Variable[] {
  const pod = podOf(json);
  return pod ? containersOf(pod).flatMap(({ env = [] }) => env) : [];
}

const isPartOf = (database: IConstruct, object: ApiObject): boolean => object.node.scopes.includes(database);

/** Another database of this library may have the same Secret, for example one that restores a backup of this one. */
const isServer = ({ json }: RenderedWorkload): boolean =>
  json.spec.template?.metadata?.annotations?.[SCRIPTS_ANNOTATION] !== undefined;
