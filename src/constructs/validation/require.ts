import { Duration } from 'cdk8s';
import { IConstruct } from 'constructs';
import { fillPlaceholders } from './placeholders';
import { refuse, warn } from './refuse';
import { dnsSubdomain, labelValue, type NameRule, qualifiedName } from '../../admission/names';

/** @throws if the number is not whole, or below the minimum */
export function requireWhole(where: IConstruct, field: string, value: number | undefined, minimum = 0): void {
  if (value === undefined || (Number.isInteger(value) && value >= minimum)) return;
  refuse(
    where,
    `${field} is ${value}`,
    `the API server accepts only whole numbers from ${minimum} on`,
    `Write a whole number of at least ${minimum}, or leave it out`,
  );
}

/** @throws if the duration is not in whole seconds */
export function requireSeconds(where: IConstruct, field: string, value: Duration | undefined): void {
  if (value === undefined || Number.isInteger(value.toSeconds({ integral: false }))) return;
  refuse(
    where,
    `${field} is ${value.toHumanString()}`,
    'Kubernetes counts it in whole seconds',
    'Write whole seconds, such as Duration.seconds(30)',
  );
}

/** @throws if the API server refuses the name */
export function requireName(where: IConstruct, field: string, value: string | undefined, rule: NameRule): void {
  const error = nameError(value, rule);
  if (error === undefined) return;
  refuse(where, `${field} is '${value}'`, `the API server rejects it: ${error}`, 'Write a name that follows this rule');
}

/** Warns of a name that no Secret can have. A patch may still replace it. */
export function checkSecretName(where: IConstruct, field: string, value: string | undefined): void {
  const error = nameError(value, dnsSubdomain);
  if (error === undefined) return;
  warn(
    where,
    `${field} is '${value}'`,
    `no Secret can have that name: ${error}`,
    'Write a name that follows this rule',
  );
}

/** Skips a Lazy value, which is known only at synthesis. */
function nameError(value: string | undefined, rule: NameRule): string | undefined {
  return typeof value === 'string' ? rule(fillPlaceholders(value))[0] : undefined;
}

/**
 * Any minor version: they all have the same rules for labels, and differ only in the wording (characters or bytes).
 */
export const ANY_MINOR = 34;

/** @throws if the API server refuses one of the labels */
export function requireLabels(where: IConstruct, field: string, labels: { [key: string]: string } = {}): void {
  for (const [key, value] of Object.entries(labels)) {
    requireName(where, `a key of ${field}`, key, (name) => qualifiedName(name, ANY_MINOR));
    requireName(where, `${field}['${key}']`, value, (text) => labelValue(text, ANY_MINOR));
  }
}

const MAX_SERVERS = 1000;

/** Several engines list each server in their settings, so the limit comes before their work. */
export function requireServerCount(where: IConstruct, replicas: number): void {
  if (replicas === undefined) refuse(where, 'replicas is not set', 'it has no default', 'Write replicas: 3');
  requireWhole(where, 'replicas', replicas);
  if (replicas <= MAX_SERVERS) return;
  refuse(where, `replicas is ${replicas}`, `a database has at most ${MAX_SERVERS} servers`, 'Write a lower number');
}
