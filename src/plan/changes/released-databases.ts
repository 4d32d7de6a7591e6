/**
 * Releases before 1.2.0 wrote no facts into the annotations of a `StatefulDatabase`. Their manifests do not change any
 * more, so the facts are read from their variables and files.
 */
import { findResult } from '../apply/neighbours';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { allContainers } from '../../manifest/workloads';
import { valuesOf } from '../../subject/names/configs';
import { type DatabaseFacts } from '../../subject/database';

const REJECTS_SUPERUSER = /^host\w*\s+all\s+postgres\s+all\s+reject$/m;

/** The facts that the old set would state today. */
export function releasedFacts({ name, namespace, before, surroundings }: UpdatedSet | UnchangedSet): DatabaseFacts {
  const env = allContainers(before.manifest.object.spec.template.spec).flatMap((container) => container.env ?? []);
  // Values have their dollar signs doubled, because the kubelet expands them.
  const variables = new Map(env.map(({ name: key, value = '' }) => [key, value.replaceAll('$$', () => '$')]));
  const files = findResult(surroundings.results, 'ConfigMap', namespace, `${name}-configuration`)?.before;
  const accessRules = (files && valuesOf(files).get('pg_hba.conf')) ?? '';
  const facts: DatabaseFacts = {
    databases: [...variables].filter(([key]) => /^DATABASE_\d+_NAME$/.test(key)).map(([, value]) => value),
    localSuperuser: REJECTS_SUPERUSER.test(accessRules) ? 'postgres' : undefined,
    fixedOptions: [],
    joiningSteps: [],
  };

  const service = variables.get('SERVICE');
  if (service === undefined) return facts;
  const domain = service.split('.').slice(1).join('.');
  const password = env.find((variable) => variable.name === 'PASSWORD');
  return {
    ...facts,
    fixedOptions: [`domain=${domain}`, `primaryName=${variables.get('PRIMARY_NAME') ?? name}`],
    authentication: password && String(password.valueFrom !== undefined),
  };
}
