/**
 * Releases before 1.2.0 wrote no facts into the annotations of a `StatefulDatabase`. Their manifests do not change any
 * more, so the facts are read from their variables and files.
 */
import { named } from './neighbours';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { containersOf, podSpecOf } from './storage/workloads';
import {
  AUTHENTICATION_ANNOTATION,
  DATABASES_ANNOTATION,
  FIXED_OPTIONS_ANNOTATION,
  LOCAL_SUPERUSER_ANNOTATION,
} from '../manifest/annotations';
import type { JsonObject } from '../manifest/objects';
import { list, text } from '../manifest/values';
import { valuesOf } from '../subject/names/configs';

const REJECTS_SUPERUSER = /^host\w*\s+all\s+postgres\s+all\s+reject$/m;

/** The annotations that the old set would have today. */
export function releasedAnnotations({ name, namespace, old, surroundings }: UpdatedSet | UnchangedSet): JsonObject {
  const env = containersOf(podSpecOf('StatefulSet', old.manifest.raw)).flatMap((container) => list(container, 'env'));
  const password = env.find((variable) => text(variable, 'name') === 'PASSWORD');
  // Values have their dollar signs doubled, because the kubelet expands them.
  const variables = new Map(
    env.map((variable) => [text(variable, 'name'), text(variable, 'value').replaceAll('$$', () => '$')]),
  );
  const databases = [...variables].flatMap(([key, value]) => (/^DATABASE_\d+_NAME$/.test(key) ? value : []));
  const files = named(surroundings.results, 'ConfigMap', namespace, `${name}-configuration`)?.old;
  const service = variables.get('SERVICE');
  const domain = service?.split('.').slice(1).join('.');
  const primaryName = variables.get('PRIMARY_NAME') ?? name;
  return {
    ...(databases.length > 0 && { [DATABASES_ANNOTATION]: databases.join('\n') }),
    ...(REJECTS_SUPERUSER.test((files && valuesOf(files).get('pg_hba.conf')) || '') && {
      [LOCAL_SUPERUSER_ANNOTATION]: 'postgres',
    }),
    ...(service !== undefined && { [FIXED_OPTIONS_ANNOTATION]: `domain=${domain}\nprimaryName=${primaryName}` }),
    ...(service !== undefined && password && { [AUTHENTICATION_ANNOTATION]: String(password.valueFrom !== undefined) }),
  };
}
