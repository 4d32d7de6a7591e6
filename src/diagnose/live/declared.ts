/** The live objects as `prove` reads them: what people have declared, in the cluster that the input shows. */
import { controllerIn, ownersOf } from './metadata';
import type { LiveObjects } from './objects';
import type { Workload } from './workload';
import { admitted } from '../../admission/admitted';
import { clusterOf } from '../../environment';
import { objectOrEmpty } from '../../manifest/json';
import { annotationOf, metadataOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import { mapLists, type Manifests, type WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { type Subject, subjectOf } from '../../subject';

export interface Declared {
  readonly subject: Subject;
  readonly manifests: Manifests;
}

const RECORDS = ['Event', 'ControllerRevision', 'VolumeAttachment'];
const MADE_BY_CONTROLLERS = ['Pod', 'ReplicaSet', 'Job'];

/** The rules would take the pods of a workload for a second workload, and a provisioned volume for a static volume. */
function isDerived({ kind, raw }: WrittenObject): boolean {
  if (kind === 'PersistentVolume') return annotationOf(raw, 'pv.kubernetes.io/provisioned-by') !== undefined;
  return RECORDS.includes(kind) || (MADE_BY_CONTROLLERS.includes(kind) && controllerIn(ownersOf(raw)) !== undefined);
}

/** Without the fields that the API server refuses in a new object. */
function asWritten(object: WrittenObject): WrittenObject {
  const { name, namespace, labels, annotations } = metadataOf(object.raw);
  const { status: _, ...fields } = object.raw;
  const metadata = objectOrEmpty(JSON.parse(JSON.stringify({ name, namespace, labels, annotations })));
  return { ...object, raw: { ...fields, metadata } };
}

export const declaredObjects = perObject((live: LiveObjects) => {
  const written = mapLists(live.manifests, (objects, list) =>
    list === 'others' ? [...objects.filter((each) => !isDerived(each)), ...live.custom] : objects.map(asWritten),
  );
  const { manifests } = admitted(written, live.kubernetes);
  return { manifests, cluster: clusterOf(undefined, manifests) };
});

const declaredSets = perObject((live: LiveObjects) =>
  perObject(({ kind, name, namespace }: Workload): Declared | undefined => {
    if (kind !== 'StatefulSet') return undefined;
    const { manifests, cluster } = declaredObjects(live);
    const set = nearby(manifests, namespace).statefulSets.find((each) => each.name === name);
    return set && { subject: subjectOf(set, live.kubernetes, manifests, cluster), manifests };
  }),
);

/** Undefined for other kinds, and if the input shows too little of the StatefulSet. */
export const declaredSet = (live: LiveObjects, workload: Workload): Declared | undefined =>
  workload.object === undefined || workload.template === undefined ? undefined : declaredSets(live)(workload);
