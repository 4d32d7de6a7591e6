/**
 * Decides whether a value that a user has written may be shown in a report, a snapshot or an annotation. A value is
 * hidden unless it is known to be harmless: by its form, or because its field names something.
 */
import { MASK, maskText } from './free-text';
import { isHarmless } from './harmless';
import { maySuggestSecret, namesSecret } from './names';
import { isObject, type Json } from '../json';

/** Variables whose values name a server, a cluster, a database, a user or a place. */
const KNOWN_VARIABLE = /^(?:PG(?:HOST|DATABASE|USER|SSLROOTCERT)|TZ|LANG|LC_ALL|[A-Z]{1,20}_CLUSTER_NAME)$/;
const NAME_OF_PATH = /(?:dirs?|directory|folder|path|file|home|data)$/i;
const PATHS = /^\/[\w./,-]{0,200}$/;

/** Switches, and the ways in which a server authenticates. */
const CHOICE =
  /^(?:true|false|yes|no|on|off|none|trust|reject|peer|md5|scram-sha-\d{3}|plaintext|sasl_(?:ssl|plaintext))$/i;

/** A name or an address, without a login or a query in it. */
const isName = (text: string): boolean => /^[\w./-]*$/.test(text) || maskText(text) === text;

/** @param name a name that the user has chosen, such as that of a variable or of a setting */
export function isPublicText(name: string, text: string): boolean {
  if (text === '' || (NAME_OF_PATH.test(name) && PATHS.test(text))) return true;
  if (CHOICE.test(text)) return true;
  return KNOWN_VARIABLE.test(name) ? isName(text) : !maySuggestSecret(name) && isHarmless(text);
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** The keys and items below these fields are the user's own, so their names say nothing. */
const FREE = words(`annotations args binaryData command config configuration data encryptedData env httpHeaders literals
  mountOptions options parameters stringData volumeAttributes`);

/** Fields of Kubernetes, of operators and of charts that name an object, an image, a place or a choice. */
const NAMING =
  words(`name names namespace namespaces kind apiVersion apiGroup apiGroups group resource resources verbs uid
  finalizers bases components files envs valueFiles image repository registry tag digest version chart ref branch revision targetRevision type mode role roles
  path subPath subPathExpr mountPath devicePath workingDir fieldPath topologyKey matchLabelKeys operator effect protocol
  appProtocol scheme port targetPort host hosts hostname hostnameOverride subdomain server ip clusterIP clusterIPs ipFamilies cidr except
  medium add drop provisioner driver fsType volumeHandle schedule timeZone whenUnsatisfiable whenDeleted whenScaled
  sessionAffinity procMount mountPropagation localhostProfile existingClaim existingSecret fullnameOverride nameOverride
  architecture strategy conditionType phase status reason probes`);
const NAMING_END = /[a-z](?:Names?|Class|Policy|Types?|Modes?|Version|Image|Strategy|Method|Ranges|Timestamp)$/;

/** All below these fields are labels, which select pods and nodes. */
const LABELS = words('labels matchLabels selector nodeSelector matchExpressions matchFields tolerations taints');

/** The annotations whose values the checker reads. */
const KNOWN_ANNOTATION =
  /^(?:cdk8s-stateful\/(?!properties$)|argocd\.argoproj\.io\/|helm\.sh\/|kustomize\.toolkit\.fluxcd\.io\/)/;

/** Whether the field at the end of this path names something. */
function isNaming(path: readonly string[]): boolean {
  const [name = '', parent = ''] = path.slice(-2).reverse();
  if (path.slice(0, -1).includes('valueFrom') || path.some((step) => LABELS.has(step))) return true;
  if (parent === 'annotations') return KNOWN_ANNOTATION.test(name);
  // The path of a request can have a token in it.
  if (parent === 'httpGet' && name === 'path') return false;
  if (name === 'key') return /Ref$/.test(parent) || path.includes('items');
  const free = path.slice(0, -1).find((step) => FREE.has(step));
  if (free !== undefined) return name === 'name' && ['env', 'httpHeaders'].includes(free);
  return NAMING.has(name) || NAMING_END.test(name);
}

/** Of a command line, the names of options are public, and so is a harmless value of a long option. */
export function isPublicArgument(previous: string, argument: string): boolean {
  const [, name, value] = /^(-{0,2}[\w.-]{1,99})=(.*)$/s.exec(argument) ?? [];
  // A short option such as `-a` or `-p` can take a password.
  if (/^-(?!-)/.test(previous) ? !/^-\w{0,3}c$/.test(previous) : maySuggestSecret(previous)) return false;
  if (name !== undefined) return value !== '' && !/^-p/.test(name) && isPublicText(name, value);
  return (
    /^(?:--[a-z][a-z.-]{0,60}|-[a-zA-Z]{1,3}|--)$/.test(argument) ||
    ((!/^\d{4}/.test(argument) || previous.startsWith('--')) && isHarmless(argument))
  );
}

/**
 * Whether a scalar, or each item of a list of scalars, may be shown.
 *
 * @param path the fields that lead to it, without indexes. The `value` of a variable follows the variable's name.
 */
export function isPublicValue(path: readonly string[], value: Json | undefined): boolean {
  if (isObject(value)) return false;
  if (Array.isArray(value)) {
    return value.every((item, index) => isPublicItem(path, item, value[index - 1]));
  }
  if (value === undefined || value === null || typeof value === 'boolean') return true;
  if (isNaming(path)) return isName(String(value));
  const [name = '', parent = ''] = path
    .filter((step) => step !== 'value')
    .slice(-2)
    .reverse();
  // Such as `passwords: {admin: 1234}`. The mode of a mounted Secret is no password.
  if (namesSecret(parent) && !name.endsWith('Mode')) return false;
  return isPublicText(name, String(value));
}

/** The steps to a field of an object: the `value` of a variable or of a header follows its name. */
export const stepsTo = (key: string, name: Json | undefined): string[] =>
  key === 'value' && typeof name === 'string' ? [name, key] : [key];

/** Like `isPublicValue`, for an item of a list. */
export const isPublicItem = (path: readonly string[], item: Json, previous: Json | undefined): boolean =>
  typeof item !== 'object' && /^(?:args|command)$/.test(path.at(-1) ?? '')
    ? isPublicArgument(String(previous ?? ''), String(item))
    : isPublicValue(path, item);

/** Stands for a text, and changes with it. Its 16 bits of FNV-1a are too few to confirm a guessed password. */
export function hiddenText(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return `(text ${((hash ^ (hash >>> 16)) & 0xffff).toString(16).padStart(4, '0')})`;
}

export const isHiddenText = (text: string): boolean => /^\(text [\da-f]{4}\)$/.test(text);

export const withoutChecksums = (text: string): string => text.replace(/\(text [\da-f]{4}\)/g, MASK);
