import { containersOf, found, workloadTitle } from './pods';
import type { Finding } from './pods';
import { workloadRule } from './rule';
import { anyOf, inSequence } from '../../base/patterns';
import { ENGINES } from '../../images';
import type { Container } from '../../manifest/api/types';
import { databaseName, serverPods } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';
import { linear } from '../../manifest/linear';

const id = 'hygiene/literal-secret';

/**
 * Names with these endings hold the secret itself; MYSQL_PASSWORD_FILE, SECRET_NAME, TOKEN_TTL and AWS_ACCESS_KEY_ID do
 * not, nor do PARTITION_KEY and PUBLIC_KEY.
 */
const SECRET = anyOf(
  /(?:PASSWORD|PASSWD|PASSPHRASE)$/i,
  /(?:^|[_.-])(?:PASS|SECRET|TOKEN|CREDENTIALS?)$/,
  /(?:^|[_.-])(?:API|SECRET|SECRET_ACCESS|PRIVATE|ENCRYPTION|SIGNING|AUTH)[_.-]?KEY$/,
);

/** etcd's token only tells clusters apart, and is not secret. */
const CLUSTER_ID = /initial[_-]cluster[_-]token$/i;

export const PUBLIC_VARIABLES = new Set(ENGINES.flatMap(({ publicVariables = [] }) => publicVariables));

/** MYSQL_ALLOW_EMPTY_PASSWORD=yes: a switch, not a secret. */
const SWITCH = /^(?:true|false|yes|no|on|off|0|1|enabled|disabled|none|null)$/i;

/** $(OTHER), ${FILLED_IN}, {{ filled in }}, <fill in>, /run/secrets/file, vault:path, op://vault/item. */
const REFERENCE = /\$[({]|\{\{|^<.*>$|^\.{0,2}\/|^[a-z][a-z0-9+.-]*:\/\/|^vault:/i;

/** Whether a variable of this name and value holds the secret itself. */
export function isLiteralSecret(name: string, value: string): boolean {
  return (
    value !== '' &&
    SECRET.test(name) &&
    !CLUSTER_ID.test(name) &&
    !PUBLIC_VARIABLES.has(name) &&
    !SWITCH.test(value) &&
    !REFERENCE.test(value)
  );
}

/** `postgres://app:hunter2@db`, `jdbc:mysql://db/shop?password=hunter2`, `--requirepass hunter2`. */
const INSIDE = [
  linear(/\b[a-z][a-z0-9+.-]*:\/\/[^\s/:@]*:([^\s/@]+)@/i),
  /[?&;](?:password|passwd|pwd|secret|token)=([^\s&;]+)/i,
  inSequence(
    /(?:^|\s)--?(?:(?!-?initial-cluster-)[\w-]*(?:password|passwd|secret(?:-key)?|token)|requirepass|masterauth)/i,
    /(?:=|\s+)(?!-)["']?([^\s"']+)/,
  ),
];

/** Whether a text has a secret among other things. */
const hasSecret = (text: string): boolean =>
  INSIDE.some((pattern) => {
    const secret = pattern.exec(text)?.[1] ?? '';
    return secret !== '' && !SWITCH.test(secret) && !REFERENCE.test(secret) && !/^[$%*x]+$|^<|\$/i.test(secret);
  });

/** The other pods of a StatefulDatabase get the names of its Secrets in such variables. */
function namesOwnSecret(workload: Pods, name: string, value: string): boolean {
  const database = databaseName(serverPods(workload));
  return database !== '' && name.endsWith('SECRET') && value.startsWith(`${database}-`);
}

export const literalSecret = workloadRule({
  id,
  title: 'no password is written in the manifest',
  check: (subject) =>
    containersOf(subject).flatMap(({ container, path }) => [
      ...(container.env ?? []).flatMap(({ name, value = '' }, index) => {
        if (!isLiteralSecret(name, value) || namesOwnSecret(subject, name, value)) {
          if (!hasSecret(value)) return [];
          return [found(id, subject, [...path, 'env', index, 'value'], inside(subject, container, name))];
        }
        return [
          found(id, subject, [...path, 'env', index, 'value'], {
            severity: 'warning',
            message: `${name} of container ${container.name} of ${workloadTitle(subject)} is written in the manifest`,
            reason: 'everyone with access to the StatefulSet, its revisions or the repository can read it',
            advice:
              `write valueFrom: {secretKeyRef: {name: ${subject.name}, key:` +
              ` ${name.toLowerCase().replace(/[_.]/g, '-')}}}`,
          }),
        ];
      }),
      ...(['command', 'args'] as const)
        .filter((list) => hasSecret((container[list] ?? []).join(' ')))
        .map((list) => found(id, subject, [...path, list], inside(subject, container, `the ${list}`))),
    ]),
});

const inside = (subject: Pods, container: Container, what: string): Finding => ({
  severity: 'warning',
  message: `${what} of container ${container.name} of ${workloadTitle(subject)} has a password in it`,
  reason: 'everyone with access to the StatefulSet, its revisions or the repository can read it',
  advice:
    `write $(PASSWORD) in its place, and before it {name: PASSWORD, valueFrom: {secretKeyRef: {name: ${subject.name},` +
    ' key: password}}} among env',
});
