/** The containers of a client, and the variables that tell them where a server is. */
import { ApiObject } from 'cdk8s';
import { Container, Variable } from '../render/workloads';
import { refuse } from '../validation/refuse';

export const VARIABLE_NAME = /^[A-Za-z_][\w.-]*$/;

/**
 * Puts variables before a container's own variables, which can then refer to them as `$(PGHOST)`.
 *
 * @throws if the container has one of them already
 */
export function addVariables(object: ApiObject, container: Container, variables: readonly Variable[]): void {
  const taken = container.env?.find(({ name }) => variables.some((each) => each.name === name));
  if (taken) {
    refuse(
      object,
      `the container '${container.name}' gets the variable ${taken.name} twice`,
      'one value would hide the other',
      "Remove it from the container. For a second database, write connect(workload, { url: 'OTHER_DATABASE_URL' }), or name its variables",
    );
  }
  container.env = [...variables, ...(container.env ?? [])];
}

/**
 * @param names the option `containers`. Default: all
 * @throws if one of them is missing
 */
export function chosenContainers(object: ApiObject, all: Container[], names: readonly string[] = []): Container[] {
  if (names.length === 0) return all;
  return [...new Set(names)].map(
    (name) =>
      all.find((container) => container.name === name) ??
      refuse(
        object,
        `it has no container '${name}'`,
        'the application would not get its connection settings',
        `In containers, write any of ${all.map((container) => `'${container.name}'`).join(', ')}`,
      ),
  );
}

/**
 * The end of the name of a Service for this client. Without a namespace of its own, the client may be applied to any
 * namespace, and the long name resolves in all.
 */
export const domainOf = (namespace: string | undefined, client: ApiObject): string =>
  namespace === undefined || namespace === client.metadata.namespace ? '' : `.${namespace}.svc`;
