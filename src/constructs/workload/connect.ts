/** Gives a client the address of a StatefulWorkload, and lets it through the NetworkPolicy. */
import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { WorkloadConnectOptions } from './options/workload-connect-options';
import * as kplus from '../kplus';
import { admitTo } from '../pod-parts/admitted';
import { addVariables, chosenContainers, domainOf, VARIABLE_NAME } from '../pod-parts/client-containers';
import { literal } from '../pod-parts/container-parts';
import { ingressRule, labelPods } from '../pod-parts/peer';
import { editRendered } from '../render/phases';
import { containersOf, requirePod, workloadObject } from '../render/workloads';
import { refuse } from '../validation/refuse';

const PARTS = ['host', 'port', 'address'];

/** @param service the name of the Service for clients */
export function connectClient(
  servers: kplus.Workload,
  service: string,
  client: IConstruct,
  options: WorkloadConnectOptions,
): void {
  const object = workloadObject(client);
  const names = variablesIn(object, options);
  const host = service + domainOf(servers.metadata.namespace, object);
  editRendered(object, 'connect', (json) => {
    const port = String(portOf(servers, options));
    const address = `${host}:${port}`;
    const values: { [setting: string]: string } = {
      host,
      port,
      address,
      url: `${options.urlScheme ?? 'http'}://${address}`,
    };
    const variables = names.map(([setting, name]) => ({ name, value: literal(values[setting]) }));
    for (const container of chosenContainers(object, containersOf(requirePod(object, json)), options.containers))
      addVariables(object, container, variables);
    labelPods(json);
  });
  admitTo(ApiObject.of(servers), () => ingressRule(object, [portOf(servers, options)]));
}

/** Each setting with the name of its variable. */
function variablesIn(object: ApiObject, options: WorkloadConnectOptions | undefined): [string, string][] {
  const { url, urlScheme = 'http', variables = {} } = options ?? {};
  const names = Object.entries({ url, ...variables }).filter(
    (entry): entry is [string, string] => entry[1] !== undefined,
  );
  const isValid = ([, name]: [string, string], index: number): boolean =>
    VARIABLE_NAME.test(name) && names.findIndex(([, other]) => other === name) === index;
  if (names.length === 0 || !names.every(isValid) || Object.keys(variables).some((part) => !PARTS.includes(part))) {
    refuse(
      object,
      `connect has ${names.length === 0 ? 'no variable' : names.map(([setting, name]) => `${setting}: '${name}'`).join(', ')}`,
      'the URL, host, port or address needs a variable with a name of its own',
      "Write names of letters, digits and underscores, such as { url: 'SEARCH_URL' } or { variables: { host: 'SEARCH_HOST' } }",
    );
  }
  if (!/^[a-z][a-z0-9+.:-]*[a-z0-9]$/i.test(urlScheme))
    refuse(object, `urlScheme is '${urlScheme}'`, 'no URL begins like that', "Write one such as 'https'");
  return names;
}

function portOf(servers: kplus.Workload, { portNumber }: WorkloadConnectOptions): number {
  const numbersOf = ({ ports }: kplus.Container): number[] =>
    ports.filter(({ protocol = kplus.Protocol.TCP }) => protocol === kplus.Protocol.TCP).map(({ number }) => number);
  const [first = [], ...others] = servers.containers.map(numbersOf);
  const all = [...first, ...others.flat()];
  const port = portNumber ?? (first.length === 1 ? first[0] : undefined);
  if (port !== undefined && all.includes(port)) return port;
  return refuse(
    servers,
    portNumber === undefined
      ? `connect has no portNumber, and the first container has ${first.length} ports of TCP`
      : `connect has the portNumber ${portNumber}, which no container has`,
    'the client needs the port of the Service',
    all.length === 0 ? 'Give the container a portNumber' : `Write portNumber with one of ${all.join(', ')}`,
  );
}
