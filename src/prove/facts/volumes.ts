/** Where the data of each pod are, and what that means for a guarantee. */
import { against, assumed, type Finder, type Finding, type Question, read, unknown } from './fact';
import { type DataVolume, dataVolumesOf } from '../../subject/data-volumes';
import { outcomeAfter } from '../losses';
import { dataFateOf } from '../rules/data-fate';

/** The names that local provisioners give to their classes. */
const LOCAL_NAME = /local|hostpath|lvm|directpv/i;

/** Whether the data of one volume outlive the node of their pod. */
export function outlivesNode({ title, place, objects, undescribedClass = '' }: DataVolume, advice: string): Finding {
  if (place === 'pod' || place === 'node') return against(`${title} do not outlive their ${place}`, advice, objects);
  if (place !== undefined) return read(`${title} are kept by the cloud, and outlive their node`, objects);
  return LOCAL_NAME.test(undescribedClass)
    ? unknown(
        `by its name, the storage class ${undescribedClass} has local volumes`,
        'add its StorageClass to the files',
      )
    : assumed(`${title} outlive their node`);
}

const MOVABLE = 'use a storage class whose volumes can move to another node, or upgrade the nodes in place';

/** The line is about pods, and says nothing about data outside of PVCs. */
function duringUpgrade({ subject, manifests }: Question): Finding[] {
  const claimed = dataVolumesOf(subject, manifests).filter(({ isClaimed }) => isClaimed);
  if (claimed.length === 0) return [read('the pods have no PVC', [subject.manifest])];
  return claimed.map((volume) => {
    const { nodes, title, objects } = volume;
    if (nodes.length === 0) return outlivesNode(volume, MOVABLE);
    const reach = nodes.length === 1 ? `only ${nodes[0]} reaches` : 'only the present nodes reach';
    return against(
      `${reach} a volume: ${title} are tied to their nodes, so after an upgrade a pod stays Pending`,
      MOVABLE,
      objects,
    );
  });
}

const OWN_VOLUME = 'keep the data of each pod in a volumeClaimTemplate';

function unknownData({ subject, manifests }: Question, all: readonly DataVolume[]): Finding | undefined {
  const fate = dataFateOf(subject, manifests);
  if (all[0].place !== 'pod' && fate !== 'lost' && fate !== 'claim not mounted') return undefined;
  const why = 'the data are not on a volume that follows their pod, so each restart of a member loses its copy';
  return unknown(why, OWN_VOLUME, [subject.manifest]);
}

/** Copies count only if each is on a volume of its own. */
function ofCopies(question: Question, all: readonly DataVolume[]): Finding {
  const { manifest, claims } = question.subject;
  const shared = claims.length === 0 ? all.find(({ isClaimed, place }) => isClaimed || place === undefined) : undefined;
  if (shared !== undefined) return unknown(`all pods share ${shared.title}`, OWN_VOLUME, [manifest]);
  return read('each pod keeps its data in a volume of its own', [manifest]);
}

function ofOnlyCopy({ stated, subject, manifests }: Question, all: readonly DataVolume[]): Finding[] {
  if (dataFateOf(subject, manifests) === 'not known')
    return [unknown('the manifests do not show that the server writes to its volume', OWN_VOLUME, [subject.manifest])];
  if (stated.outage !== 'zone') return all.map((volume) => outlivesNode(volume, 'run 3 replicas'));
  return [
    ...all.map(({ title, objects }) => read(`${title} have a copy in a second zone`, objects)),
    assumed('the second zone of the volumes has a node for the pods'),
  ];
}

export const volumes: Finder = (question) => {
  const { stated, subject, manifests } = question;
  if (stated.id === 'stated/node-upgrades-finish') return duringUpgrade(question);
  const all = dataVolumesOf(subject, manifests);
  const doubt = unknownData(question, all);
  if (doubt !== undefined) return [doubt];
  const isOnlyCopy =
    stated.id === 'stated/loses-at-most' && outcomeAfter(stated.outage!, subject, manifests)?.keptBy === 'volume';
  if (isOnlyCopy) return ofOnlyCopy(question, all);
  const isShown = dataFateOf(subject, manifests) !== 'not known';
  const apart = all.filter(
    ({ isApart, place }) => isApart && (stated.outage === 'zone' || (stated.outage === 'node' && place === undefined)),
  );
  return [
    ofCopies(question, all),
    ...apart.map(({ title }) => assumed(`one ${stated.outage} takes only the volumes of its own pods among ${title}`)),
    ...(isShown ? [] : [assumed('the server writes its data to its volume')]),
  ];
};
