/** The errors of kubectl for the kinds that a user may not list. It still prints the objects of all other kinds. */
import type { PastedLine } from './pasted-line';
import { linear } from '../../manifest/linear';

/** The API server's answer to a user without the RBAC permission. */
const FORBIDDEN = linear(/\(Forbidden\): .{0,600} cannot list resource "([a-z]+)"/);

export const forbiddenResource = ({ text }: PastedLine): string | undefined => FORBIDDEN.exec(text)?.[1];

/** The resources outside of namespaces. Many teams may not list them, and each answer says what it lacks. */
const CLUSTER_RESOURCES = [
  'nodes',
  'persistentvolumes',
  'storageclasses',
  'volumeattachments',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
];

export const isUsualRefusal = (line: PastedLine): boolean => CLUSTER_RESOURCES.includes(forbiddenResource(line) ?? '');
