import { createHash } from 'node:crypto';
import { GATEWAY } from './sandbox';
import { Store } from './volumes';

/** Fields of a pod that the downward API can read. */
export interface Facts { readonly metadata: any; readonly address: string; readonly node?: string }

/** Environment variables of a container. `$(NAME)` is replaced with the value of an earlier variable. */
export function environmentOf(container: any, pod: Facts, store: Store): { [name: string]: string } {
  const environment: { [name: string]: string } = {};
  for (const { prefix = '', secretRef, configMapRef } of container.envFrom ?? []) {
    const values = secretRef ? store.secrets[secretRef.name] : store.configMaps[configMapRef.name];
    if (!values) throw new Error(`there is no ${JSON.stringify(secretRef ?? configMapRef)}`);
    for (const [name, value] of Object.entries(values)) environment[prefix + name] = value;
  }
  for (const { name, value, valueFrom } of container.env ?? []) {
    const found = valueFrom ? from(valueFrom, pod, store) : expand(value ?? '', environment);
    if (found !== undefined) environment[name] = found;
  }
  return environment;
}

/** third_party/forked/golang/expansion/expand.go: `$$` is a dollar sign, and unknown references are left unchanged. */
export function expand(text: string, environment: { readonly [name: string]: string }): string {
  return text.replace(/\$(\$|\(([^)]*)\))/g, (whole, dollar: string, name?: string) => dollar === '$' ? '$' : environment[name!] ?? whole);
}

function from({ fieldRef, secretKeyRef, configMapKeyRef }: any, { metadata, address, node = 'node' }: Facts, store: Store): string | undefined {
  if (fieldRef?.fieldPath === 'metadata.uid') return uidOf(`${metadata.name} ${address}`);
  if (fieldRef) {
    const [, field, key] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(fieldRef.fieldPath) ?? [];
    const simple: { [path: string]: string } = {
      'metadata.name': metadata.name, 'metadata.namespace': metadata.namespace ?? 'default', 'status.podIP': address, 'status.hostIP': GATEWAY, 'spec.nodeName': node,
    };
    return field ? metadata[field]?.[key] ?? '' : simple[fieldRef.fieldPath] ?? unknown(fieldRef);
  }
  const reference = secretKeyRef ?? configMapKeyRef ?? unknown(fieldRef);
  const value = (secretKeyRef ? store.secrets : store.configMaps)[reference.name]?.[reference.key];
  return value === undefined && !reference.optional ? unknown(reference) : value;
}

/** A UUID for each name and address. A pod that replaces another gets a new address, unless a test chooses one. */
function uidOf(pod: string): string {
  return createHash('md5').update(pod).digest('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function unknown(reference: unknown): never {
  throw new Error(`CreateContainerConfigError: there is nothing at ${JSON.stringify(reference)}`);
}
