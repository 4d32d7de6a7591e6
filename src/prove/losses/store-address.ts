/** Whether the address of a database's bucket is a Service of the same cluster. */
import { nearby, NO_OBJECTS } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { readDatabase } from '../../subject/database';
import { STORE_PREFIX, valueOf } from '../../subject/dumps';
import { helperPods } from '../../subject/pod-groups';

function endpointsOf(subject: Subject, manifests: Manifests): string[] {
  const place = readDatabase(subject.manifest.raw)?.continuousBackups?.place;
  if (place !== undefined) return place.startsWith('http') ? [place] : [];
  return helperPods(subject, manifests)
    .filter(({ role }) => role === 'backup')
    .flatMap(({ spec }) => spec.containers)
    .flatMap((container) => valueOf(container, `${STORE_PREFIX}ENDPOINT`) ?? []);
}

/** `SERVICE.NAMESPACE` looks like a public domain. It counts only if its second label is hardly a top-level domain. */
function isService(endpoint: string, manifests: Manifests): boolean {
  const host = /^(?:https?:\/\/|(?!https?:))([\w.-]+)(?:[:/]|$)/.exec(endpoint)?.[1];
  if (host === undefined) return false;
  const [service, namespace, ...domain] = host.split('.');
  if (namespace === undefined || [namespace, ...domain].includes('svc')) return true;
  if (domain.length > 0) return false;
  return namespace === service || /[\d-]|^default$/.test(namespace) || nearby(manifests, namespace) !== NO_OBJECTS;
}

export const hasStoreInCluster = (subject: Subject, manifests: Manifests): boolean =>
  endpointsOf(subject, manifests).some((endpoint) => isService(endpoint, manifests));
