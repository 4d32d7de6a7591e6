/** The errors of kubectl for the kinds that it could not list. It still prints the objects of all other kinds. */
import type { PastedLine } from './pasted-line';
import { linear } from '../../manifest/linear';

export interface FailedList {
  /** Such as `nodes`. Absent if the error does not name it. */
  readonly resource?: string;
  /** Empty for the core group. Absent if the error does not name it. */
  readonly group?: string;
}

/** The API server's answer to a user without the RBAC permission. */
const FORBIDDEN = linear(
  /\(Forbidden\): .{0,600} cannot list resource "(?<resource>[a-z\d]+)"(?: in API group "(?<group>[a-z\d.-]*)")?/,
);

/** client-go, rest/request.go, and the discovery of kubectl. The errors that name the most come first. */
const ERRORS = [
  FORBIDDEN,
  linear(/^Error from server.{0,600} \(get (?<resource>[a-z\d]+)\.?(?<group>[a-z\d.-]*)\)$/),
  linear(
    /Get "https?:\/\/[^"]{0,300}?\/(?:api|apis\/(?<group>[a-z\d.-]+))\/v\w+\/(?:namespaces\/[a-z\d-]+\/)?(?<resource>[a-z\d]+)\?limit=/,
  ),
  /(?:couldn't get resource list for|unable to retrieve the complete list of server APIs:) (?<group>[a-z\d.-]+)\/v/,
  /^Error from server: conversion webhook for (?<group>[a-z\d.-]+)\/v/,
  /^Error from server(?: \((?:TooManyRequests|Timeout|ServerTimeout|ServiceUnavailable|InternalError|Expired)\))?: (?!error when|.*webhook)/,
  /^(?:Unable to connect to the server|The connection to the server|error: .{0,40}when reading response body)/,
];

/** The API groups of `LIVE_KINDS`. */
const READ_GROUPS = [
  ...['', 'apps', 'autoscaling', 'batch', 'policy'],
  ...['admissionregistration', 'events', 'rbac.authorization', 'storage'].map((name) => `${name}.k8s.io`),
];

function failureIn({ text }: PastedLine): FailedList | undefined {
  const match = ERRORS.map((pattern) => pattern.exec(text.trim())).find((each) => each !== null);
  return match && { ...match.groups };
}

const isOfOtherGroup = ({ group = '' }: FailedList): boolean => !READ_GROUPS.includes(group);

/** Only those that can hide objects which `diagnose` reads. */
export const failedListsIn = (lines: readonly PastedLine[]): FailedList[] =>
  lines.flatMap((line) => failureIn(line) ?? []).filter((failure) => !isOfOtherGroup(failure));

/** Many teams may not list these, and each answer says what it lacks. */
const OFTEN_FORBIDDEN = [
  'nodes',
  'persistentvolumes',
  'storageclasses',
  'volumeattachments',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'roles',
  'rolebindings',
];

/** Whether a line is an error that a healthy cluster gives too. */
export function isUsualError(line: PastedLine): boolean {
  const failure = failureIn(line);
  if (failure === undefined) return false;
  return isOfOtherGroup(failure) || (FORBIDDEN.test(line.text) && OFTEN_FORBIDDEN.includes(failure.resource!));
}
