import { isDeepStrictEqual } from 'util';
import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { renderedWithoutEdits } from './rendered';
import { containersOf, differ, mayHavePods, objectsIn, podOf, Variable } from './workloads';
import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { refuse } from '../refuse';

/** The variables that `clientEnvironment` has returned, and the database that they lead to. */
export interface HandedOut {
  readonly database: IConstruct;
  readonly set: ApiObject;
  /** The names of the Services for clients. */
  readonly services: readonly string[];
  readonly variables: readonly kplus.EnvValue[];
}

/**
 * The workloads of the app that have the address or the password from these variables.
 *
 * @throws if one of them is in another namespace, in which the address does not resolve
 */
export function usersOf({ database, set, services, variables }: HandedOut): ApiObject[] {
  if (variables.length === 0) return [];
  const { namespace } = set.metadata;
  const addresses = variables.map(({ value }) => value)
    .filter((value) => services.some((name) => String(value).includes(name)));
  const passwords = variables.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef ?? []);
  const isPassword = ({ valueFrom }: Variable): boolean => passwords.some(({ name, key }) =>
    isDeepStrictEqual([name, key], [valueFrom?.secretKeyRef?.name, valueFrom?.secretKeyRef?.key]));
  const hasLongName = ({ value }: Variable): boolean =>
    services.some((name) => String(value).includes(`${name}.${namespace}`));

  const own = new Set(objectsIn(database));
  const others = objectsIn(database.node.root).filter((object) => !own.has(object));
  const namesakes = others.filter(({ kind, name }) => kind === 'Service' && services.includes(name));
  // Stages have databases of the same name. Their variables are equal, and lead to the nearest one.
  const usesNamesake = ({ chart, metadata }: ApiObject): boolean => namesakes.some((service) =>
    service.metadata.namespace === metadata.namespace && (metadata.namespace !== undefined || service.chart === chart));

  return others.filter((object) => mayHavePods(object) && !usesNamesake(object)).filter((object) => {
    const json = renderedWithoutEdits(object);
    const pod = podOf(json);
    const env = pod ? containersOf(pod).flatMap((container) => container.env ?? []) : [];
    const hasAddress = env.some(({ value }) => value !== undefined && addresses.includes(value));
    if (!differ(namespace, object.metadata.namespace)) return hasAddress || (env.some(isPassword) && !isServer(json));
    if (env.some(hasLongName)) return hasAddress || env.some(isPassword);
    return hasAddress && refuse(
      object,
      `it is in the namespace '${object.metadata.namespace}', and has the clientEnvironment of ${database.node.path} ` +
        `in '${namespace}'`,
      'there the host name does not resolve, and the Secret cannot be read',
      `Move it to '${namespace}', or copy the Secret to its namespace and write connect(workload, { secretName })`,
    );
  });
}

/** Another database of this library may have the same Secret, for example one that restores a backup of this one. */
const isServer = (json: any): boolean => json.spec.template?.metadata?.annotations?.[SCRIPTS_ANNOTATION] !== undefined;
