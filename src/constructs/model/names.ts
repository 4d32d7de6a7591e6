import { ISSUED_SUFFIX } from '../../manifest/annotations';
import { hashOfText } from '../render/names';
import { StatefulWorkload } from '../workload/stateful-workload';

/** The keys of the Secret that an application logs in with. copy-passwords.sh writes them. */
export const LOGIN_KEYS = { user: 'username', password: 'password', urlPassword: 'password-urlencoded' } as const;

/** The role of the pods of the Deployment, for `taskLabels`. */
export const ACCOUNTS_ROLE = 'accounts';

/** The name of the Deployment, of the ConfigMap with the declarations, and of the Secret with all passwords. */
export const accountsName = (set: string): string => `${set}-${ACCOUNTS_ROLE}`;

/** The name of the Secret with the users and passwords of the logins. It has no users or passwords of the servers. */
export const poolerSecretName = (set: string): string => `${set}-pooler-logins`;

/** The Secrets of the certificate that the accounts Deployment issues, and of its CA. cert-manager's have other names. */
export const issuedCertificateName = (set: string): string => `${set}${ISSUED_SUFFIX}`;
export const issuedAuthorityName = (set: string): string => `${set}-issued-ca`;
export const issuedClientName = (set: string): string => `${set}-issued-client`;

/** Further keys with the CA of an issued certificate: see accounts/offered-ca.sh. */
export const [OFFERED_CA, POOLED_CA] = ['offered-ca.crt', 'pooled-ca.crt'];

/** A name of a role or database as a part of the name of an object. Different names give different results. */
export function slugOf(name: string): string {
  if (/^[a-z0-9]+([-_][a-z0-9]+)*$/.test(name) && name.length <= 128) return name.replaceAll('_', '.');
  const words = name
    .slice(0, 64)
    .toLowerCase()
    .match(/[a-z0-9]+/g) ?? ['x'];
  return `${words.join('-')}--${hashOfText(name)}`;
}

const checksumOf = (job: string): string => job.slice(job.lastIndexOf('-') + 1);

/**
 * The key by which the ConfigMap of the accounts says that a migration's Job is current.
 * The dot hides it from the servers, which apply their accounts again whenever another file changes.
 */
export const currentJobKey = (job: string): string => `.job-${checksumOf(job)}`;

/** The key that await-turn.sh writes to the ConfigMap of the migrations for the Job that takes the lock. */
export const lockKey = (job: string): string => `.lock-${checksumOf(job)}`;

/** The labels of the pods of a task. */
export function taskLabels(workload: StatefulWorkload, role: string): { [key: string]: string } {
  return {
    'app.kubernetes.io/instance': `${workload.name}-${role}`,
    'app.kubernetes.io/name': role,
    'app.kubernetes.io/part-of': workload.name,
  };
}

/** The suffix of the names of the pooler's objects. */
export const POOLER = 'pooler';
