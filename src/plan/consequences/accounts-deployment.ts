/** The consequences of having or losing the Deployment NAME-accounts, and the property that chooses. */
import { detail, listed, ruleFor } from './rule';
import { DATABASES_ANNOTATION } from '../../manifest/annotations';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, text } from '../../manifest/values';
import { valuesOf } from '../../subject/names/configs';
import { configReferences } from '../configs';
import { allIn, named } from '../neighbours';
import { type Edit, ownEngineOf, stated } from '../own-database';
import type { Consequence, Detail } from '../report';
import { podSpecOf, WORKLOADS } from '../storage/workloads';

const KEEP = 'add accounts: {} to the database';

export const accountsDeployment = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const {
    name,
    namespace,
    surroundings: { results },
  } = change;
  if (ownEngineOf(change.new) === undefined) return undefined;
  const oldFiles = named(results, 'ConfigMap', namespace, `${name}-accounts`)?.old;
  const oldSources = oldFiles && valuesOf(oldFiles).get('sources');
  const mountsSecrets = named(results, 'ConfigMap', namespace, `${name}-declared-accounts`)?.new !== undefined;
  if (oldSources === undefined) return mountsSecrets ? restartForDatabase(change) : undefined;
  return mountsSecrets ? lostDeployment(change, oldSources) : lostPullSecrets(change);
});

const note = (...details: Detail[]): Consequence => ({
  rule: 'accounts-deployment',
  headline: 'CHANGES',
  fails: false,
  details,
});

const podOf = ({ kind, raw }: WrittenObject): JsonObject => podSpecOf(kind, raw);

function restartForDatabase(change: Edit): Consequence | undefined {
  const [before, after] = stated(change, DATABASES_ANNOTATION);
  if (after.length <= before.length || change.kind !== 'updated' || change.bad === undefined) return undefined;
  return note(
    detail('accounts', 'the servers mount the Secret of each entry of databases, so a new one restarts them'),
    detail('better', `${KEEP}, and later entries restart no server. That adds a pod that needs the API server`),
  );
}

/** @param sources the file of the old Deployment: constructs/engines/shared/copy-passwords.sh describes it */
function lostDeployment({ name, namespace, surroundings: { results } }: Edit, sources: string): Consequence {
  const loginSecrets = new Set<string>();
  for (const line of sources.split('\n')) {
    const [, target, , user, source] = line.split('\t');
    if (user !== undefined && target !== source) loginSecrets.add(target);
  }
  const readsLogin = (workload: WrittenObject): boolean =>
    configReferences(podOf(workload)).some((read) => read.kind === 'Secret' && loginSecrets.has(read.name));
  const readers = allIn(results, namespace, WORKLOADS)
    .flatMap((applied) => applied.new ?? [])
    .filter(readsLogin);
  const effect = detail(
    'accounts',
    `without the Deployment ${name}-accounts, the servers mount your Secrets. A new ` +
      `entry of databases then restarts them, and nobody updates the Secrets ${name}-login-*`,
  );
  const remedy = detail('to keep', KEEP);
  if (readers.length === 0) return note(effect, remedy);
  const names = listed(readers.map((reader) => `${reader.kind} ${reader.name}`));
  const harm = detail('login', `${names} would keep an old password from such a Secret`);
  return { ...note(effect, harm, remedy), headline: 'BREAKS', fails: true };
}

/** In release 1.2.0, the Deployment ran with the user's ServiceAccount. */
function lostPullSecrets({ name, namespace, surroundings: { results } }: Edit): Consequence | undefined {
  const deployment = named(results, 'Deployment', namespace, `${name}-accounts`);
  if (deployment?.old === undefined || deployment.new === undefined) return undefined;
  const oldAccount = text(podOf(deployment.old), 'serviceAccountName');
  const pod = podOf(deployment.new);
  if (oldAccount === text(pod, 'serviceAccountName') || list(pod, 'imagePullSecrets').length > 0) return undefined;
  return note(
    detail(
      'accounts',
      `the Deployment ${name}-accounts no longer has the ServiceAccount ${oldAccount}, or its pull secrets`,
    ),
    detail('to keep', 'if its images need a login, add imagePullSecretNames to the database'),
  );
}
