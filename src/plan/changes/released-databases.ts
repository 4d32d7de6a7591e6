/**
 * Releases before 1.2.0 wrote no facts into the annotations of a `StatefulDatabase`. Their manifests do not change any
 * more, so the facts are read from their variables and files.
 */
import { findResult } from '../apply/neighbours';
import type { UnchangedSet, UpdatedSet } from './set-change';
import {
  AUTHENTICATION_ANNOTATION,
  DATABASES_ANNOTATION,
  FIXED_OPTIONS_ANNOTATION,
  LOCAL_SUPERUSER_ANNOTATION,
} from '../../manifest/annotations';
import type { StringMap } from '../../manifest/api/types';
import { allContainers } from '../../manifest/workloads';
import { valuesOf } from '../../subject/names/configs';

const REJECTS_SUPERUSER = /^host\w*\s+all\s+postgres\s+all\s+reject$/m;

/** The annotations that the old set would have today. */
export function releasedAnnotations({ name, namespace, before, surroundings }: UpdatedSet | UnchangedSet): StringMap {
  const env = allContainers(before.manifest.object.spec.template.spec).flatMap((container) => container.env ?? []);
  // Values have their dollar signs doubled, because the kubelet expands them.
  const variables = new Map(env.map(({ name: key, value = '' }) => [key, value.replaceAll('$$', () => '$')]));
  const annotations: { [key: string]: string } = {};

  const databases = [...variables].filter(([key]) => /^DATABASE_\d+_NAME$/.test(key)).map(([, value]) => value);
  if (databases.length > 0) annotations[DATABASES_ANNOTATION] = databases.join('\n');

  const files = findResult(surroundings.results, 'ConfigMap', namespace, `${name}-configuration`)?.before;
  const accessRules = files && valuesOf(files).get('pg_hba.conf');
  if (accessRules && REJECTS_SUPERUSER.test(accessRules)) annotations[LOCAL_SUPERUSER_ANNOTATION] = 'postgres';

  const service = variables.get('SERVICE');
  if (service === undefined) return annotations;
  const domain = service.split('.').slice(1).join('.');
  annotations[FIXED_OPTIONS_ANNOTATION] = `domain=${domain}\nprimaryName=${variables.get('PRIMARY_NAME') ?? name}`;
  const password = env.find((variable) => variable.name === 'PASSWORD');
  if (password !== undefined) annotations[AUTHENTICATION_ANNOTATION] = String(password.valueFrom !== undefined);
  return annotations;
}
