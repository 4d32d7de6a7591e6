/** The consequences of having or losing the Deployment NAME-accounts, and the property that chooses. */
import { ruleFor } from '../rule';
import { typed } from '../../../manifest/api/typed';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { valuesOf } from '../../../subject/names/configs';
import { configReferences } from '../../../subject/names/references';
import { findResult, resultsOfKinds } from '../../apply/neighbours';
import { databaseFacts, type Edit } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail, listed, warning } from '../details';
import { ownEngineOf } from '../../../subject/database';

const KEEP = 'add accounts: {} to the database';

export const accountsDeployment = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { name, namespace } = change;
  const { results } = change.surroundings;
  if (ownEngineOf(change.after) === undefined) return undefined;
  const oldFiles = findResult(results, 'ConfigMap', namespace, `${name}-accounts`)?.before;
  const oldSources = oldFiles && valuesOf(oldFiles).get('sources');
  const mountsSecrets = findResult(results, 'ConfigMap', namespace, `${name}-declared-accounts`)?.after !== undefined;
  if (oldSources === undefined) return mountsSecrets ? restartForDatabase(change) : undefined;
  return mountsSecrets ? lostDeployment(change, oldSources) : lostPullSecrets(change);
});

const note = (...details: Detail[]): Consequence => ({
  rule: 'accounts-deployment',
  headline: 'CHANGES',
  fails: false,
  details,
});

function restartForDatabase(change: Edit): Consequence | undefined {
  const { before, after } = databaseFacts(change);
  if (after.databases.length <= before.databases.length) return undefined;
  if (change.kind !== 'updated' || change.bad === undefined) return undefined;
  return note(
    detail('accounts', 'the servers mount the Secret of each entry of databases, so a new one restarts them'),
    detail('better', `${KEEP}, and later entries restart no server. That adds a pod that needs the API server`),
  );
}

/** @param sources the file of the old Deployment: constructs/accounts/copy-passwords.sh describes it */
function lostDeployment({ name, namespace, surroundings: { results } }: Edit, sources: string): Consequence {
  const loginSecrets = new Set<string>();
  for (const line of sources.split('\n')) {
    const [, target, , user, source] = line.split('\t');
    if (user !== undefined && target !== source) loginSecrets.add(target);
  }
  const readsLogin = (workload: WrittenObject): boolean =>
    configReferences(podSpec(workload.raw)).some((read) => read.kind === 'Secret' && loginSecrets.has(read.name));
  const readers = resultsOfKinds(results, namespace, WORKLOAD_KINDS)
    .flatMap((applied) => applied.after ?? [])
    .filter(readsLogin);
  const effect = detail(
    'accounts',
    `without the Deployment ${name}-accounts, the servers mount your Secrets. A new ` +
      `entry of databases then restarts them, and nobody updates the Secrets ${name}-login-*`,
  );
  const remedy = detail('to keep', KEEP);
  if (readers.length === 0) return note(effect, remedy);
  const names = listed(readers.map(kindAndName));
  const harm = detail('login', `${names} would keep an old password from such a Secret`);
  return { ...note(effect, harm, remedy), headline: 'BREAKS', fails: true };
}

/** In release 1.2.0, the Deployment ran with the user's ServiceAccount. */
function lostPullSecrets({ name, namespace, surroundings: { results, live } }: Edit): Consequence | undefined {
  const deployment = findResult(results, 'Deployment', namespace, `${name}-accounts`);
  if (deployment?.before === undefined || deployment.after === undefined) return undefined;
  const oldAccount = podSpec(deployment.before.raw).serviceAccountName ?? '';
  const { serviceAccountName = '', imagePullSecrets = [] } = podSpec(deployment.after.raw);
  if (serviceAccountName === oldAccount || imagePullSecrets.length > 0) return undefined;
  const loss = detail(
    'accounts',
    `the Deployment ${name}-accounts no longer has the ServiceAccount ${oldAccount}, or its pull secrets`,
  );
  const remedy = detail('to keep', 'if its images need a login, add imagePullSecretNames to the database');
  const account = live.before.find('ServiceAccount', namespace, oldAccount);
  if (account && !typed(account.raw, 'ServiceAccount').imagePullSecrets?.length) return note(loss, remedy);
  const harm = detail(
    'may fail',
    'its old pod stops first: if the new one cannot pull, no password or new login arrives',
  );
  return warning('accounts-deployment', [loss, harm, remedy]);
}
