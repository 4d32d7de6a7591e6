/** Whether the data of a set outlive its pods. Rules, the closing sentences of `prove`, and `plan` all ask here. */
import { SYSTEM_FOLDERS } from '../../subject/data-volumes';
import { foldersOf, isClaim, isLasting, type Mount, mountOf, volumeOf, whyLost } from './data-mounts';
import {
  type LocatedContainer,
  type Path,
  POD,
  podOf,
  runningContainers,
  runsToCompletion,
  staysOnOneNode,
} from './pods';
import { namesServer, type Server, serversOf } from './servers';
import { containerText } from '../../images/container';
import { type FoundFolder, isIn } from '../../images/data-folders';
import { holds } from '../../images/fact';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';
import type { DataFate } from '../report';

/** A known server with the place of its data. */
export interface Store extends Server {
  /** Empty if the manifests do not show them. */
  readonly folders: readonly FoundFolder[];
  /** `on a node`: in a hostPath volume of a pod that can move to another node. */
  readonly fate: 'kept' | 'lost' | 'on a node' | 'not known';
  /** The mounts that hold the data, or may hold them if the folders are not known. */
  readonly holders: readonly Mount[];
  /** Present if the data are on a lasting volume, and lost because each pod looks in another subfolder. */
  readonly isRenamed?: true;
}

/** The known databases of a set, and other known servers whose claim shows that they have data to keep. */
export const storesOf = (subject: Pods, manifests: Manifests): Store[] =>
  serversOf(subject, manifests).flatMap((server) => {
    const folders = foldersOf(subject, manifests, server.container);
    const hasData = isDatabase(subject, server) || (mountsClaim(subject, server) && folders.length > 0);
    return hasData && !runsToCompletion(subject) ? [{ ...server, folders, ...fateOf(subject, server, folders) }] : [];
  });

export const mountsClaim = (subject: Pods, { container: { volumeMounts = [] } }: LocatedContainer): boolean =>
  volumeMounts.some(({ name }) => isClaim(subject, name));

function isDatabase(subject: Pods, server: Server): boolean {
  const { container, start, settings } = server;
  const { keepsData, keepsDataIf, withoutData } = server.engine;
  // A script beside the first container, or one with the address of another server, may only use the client programs of the image.
  const isClient = /^(?!localhost)[a-z]/.test(settings.variables.get('PGHOST') ?? '');
  const isTool = start === 'script' && !namesServer(server) && (isClient || container !== podOf(subject).containers[0]);
  if ((isTool && !mountsClaim(subject, server)) || withoutData?.test(containerText(container))) return false;
  return keepsData === true || (keepsDataIf !== undefined && holds(keepsDataIf, settings.everything));
}

/** The folder of the node behind a volume, if it is a hostPath volume. */
export const nodeFolderOf = (subject: Pods, volume: string): string | undefined =>
  isClaim(subject, volume) ? undefined : volumeOf(subject, volume)?.hostPath?.path || undefined;

function fateOf(
  subject: Pods,
  server: Server,
  folders: readonly FoundFolder[],
): Pick<Store, 'fate' | 'holders' | 'isRenamed'> {
  const { container } = server;
  const { volumeMounts: mounts = [], volumeDevices = [] } = container;
  const lasting = mounts.filter(
    (mount) =>
      isLasting(subject, mount.name) &&
      mount.readOnly !== true &&
      !SYSTEM_FOLDERS.test(nodeFolderOf(subject, mount.name) ?? ''),
  );
  const holding = ({ path }: FoundFolder): Mount | Mount[] =>
    mountOf(mounts, path) ?? lasting.filter(({ mountPath }) => isIn(mountPath, path));
  const holders = folders.length === 0 ? lasting : [...new Set(folders.flatMap(holding))];
  const lost = folders.filter((folder) => whyLost(subject, container, folder) !== undefined);
  const isOnNode = ({ name }: Mount): boolean => nodeFolderOf(subject, name) !== undefined && !staysOnOneNode(subject);
  if (volumeDevices.length > 0) return { fate: 'not known', holders };
  if (lasting.length === 0 || lost.some(({ isAssumed }) => !isAssumed)) return { fate: 'lost', holders };
  if (lasting.every(isOnNode)) return { fate: 'on a node', holders: lost.length > 0 ? lasting : holders };
  if (folders.length === 0 || lost.length > 0) return { fate: 'not known', holders };
  if (changesItsName(subject, server)) return { fate: 'lost', holders, isRenamed: true };
  return { fate: holders.some(isOnNode) ? 'on a node' : 'kept', holders };
}

/** Whether the name of the server, and so of its folder, has the pod's address, or the host name in a Deployment. */
function changesItsName(subject: Pods, { container: { env = [] }, facts, settings, start }: Server): boolean {
  const fact = facts?.folderPerName;
  if (fact === undefined || start === 'script' || !holds(fact, settings.everything)) return false;
  const isDeployment = subject.manifest.kind === 'Deployment';
  const changing = isDeployment ? ['status.podIP', 'metadata.name'] : ['status.podIP'];
  const nameTemplate = env.find(({ name }) => fact.variables.includes(name))?.value ?? '';
  const isChanging = env.some(
    ({ name, valueFrom = {} }) =>
      changing.includes(valueFrom.fieldRef?.fieldPath ?? '') && nameTemplate.includes(`$(${name})`),
  );
  const [name = fact.unset ?? ''] = fact.variables
    .filter((variable) => settings.variables.has(variable))
    .map((each) => settings.variables.get(each) ?? '@');
  const hasHostName = settings.isWhole && !name.includes('@') && (podOf(subject).hostname ?? '') === '';
  return isChanging || (isDeployment && hasHostName);
}

/** A claim template, or a volume that names a claim. */
export interface ClaimVolume {
  readonly name: string;
  readonly path: Path;
  readonly isTemplate: boolean;
}

/** The claims of a set that none of these containers mounts. */
export function claimsWithoutMount(subject: Pods, containers: readonly LocatedContainer[]): ClaimVolume[] {
  const mounted = new Set(
    containers.flatMap(({ container: { volumeMounts = [], volumeDevices = [] } }) =>
      [...volumeMounts, ...volumeDevices].map(({ name }) => name),
    ),
  );
  const templates = subject.claims.map(({ name }, index) => ({
    name,
    path: ['spec', 'volumeClaimTemplates', index, 'metadata', 'name'],
    isTemplate: true,
  }));
  const named = (podOf(subject).volumes ?? []).flatMap(({ name, persistentVolumeClaim }, index) => {
    if (persistentVolumeClaim === undefined || templates.some((template) => template.name === name)) return [];
    return [{ name, path: [...POD, 'volumes', index, 'name'], isTemplate: false }];
  });
  return [...templates, ...named].filter(({ name }) => name !== '' && !mounted.has(name));
}

/** The claim that a database without one was evidently meant to mount. */
export function forgottenClaim(subject: Pods, store: Store): ClaimVolume | undefined {
  const isMisplaced = store.fate === 'on a node' || (store.fate === 'lost' && !store.isRenamed);
  if (!isMisplaced || mountsClaim(subject, store)) return undefined;
  const unused = claimsWithoutMount(subject, runningContainers(subject));
  return unused.find(({ name }) => name.includes('data')) ?? unused[0];
}

/** Ends advice on a new mount: the volumes that are in its place have to go. */
export const removalOf = (subject: Pods, { holders }: Store, claim: string): string =>
  (podOf(subject).volumes ?? [])
    .map(({ name }) => {
      if (isClaim(subject, name)) return '';
      if (name === claim) return `, and remove the volume ${name}`;
      return holders.some((mount) => mount.name === name) ? `, and remove the volume ${name} with its mount` : '';
    })
    .join('');

/** The worst that is established about the data of a set. It does not depend on which rules are run or accepted. */
export function dataFateOf(subject: Pods, manifests: Manifests): DataFate {
  const fates = storesOf(subject, manifests).map(({ fate }) => fate);
  if (fates.includes('lost') || fates.includes('on a node')) return 'lost';
  if (claimsWithoutMount(subject, runningContainers(subject)).length > 0) return 'claim not mounted';
  if (fates.includes('not known')) return 'not known';
  return fates.length === 0 && subject.claims.length > 0 ? 'unknown program' : 'no loss found';
}
