/**
 * Compares each object that the controller created, field by field, with the one that src/admission/derived-objects.ts derives
 * from the set. Fields that admission plugins add (service account with its volume, tolerations, priority, default class of a
 * claim, finalizers) are ignored by name.
 */
import type { History } from './rollout-history';
import type { SetObject } from './trace-format';
import { claimsOfPod, podOf } from '../src/admission/derived-objects';
import { revisionData, revisionHash } from '../src/admission/revision-name';
import { ordinalIn, REVISION_LABEL } from '../src/diagnose/live/metadata';
import { same } from '../src/manifest/compare';
import type { Json, JsonObject } from '../src/manifest/json';
import { labelsOf, metadataOf, objectName } from '../src/manifest/metadata';
import { list, object, text } from '../src/admission/values';

export interface MadeDifference {
  readonly field: string;
  readonly theirs: Json | undefined;
  readonly ours: Json | undefined;
}

type Fields = { readonly [field: string]: Json | undefined };

/** The moments at which the controller created an object. */
export function madeIn({ moments }: History): number[] {
  return moments.flatMap(({ write }, moment) => (write?.v === 'create' ? [moment] : []));
}

export function madeDifferences(history: History, moment: number): MadeDifference[] {
  const { obj, kind } = history.moments[moment].row;
  const [theirs, ours] = FIELDS[kind](history, moment, obj!);
  const fields = [...new Set([...Object.keys(theirs), ...Object.keys(ours)])];
  return fields
    .filter((field) => !same(theirs[field], ours[field]))
    .map((field) => ({ field, theirs: theirs[field], ours: ours[field] }));
}

/** For each kind, the fields of the recorded object and of the derived one. */
const FIELDS: Readonly<Record<string, (history: History, moment: number, made: JsonObject) => [Fields, Fields]>> = {
  Pod: podFields,
  PersistentVolumeClaim: claimFields,
  ControllerRevision: revisionFields,
};

/** The last version of the set before a moment, or the last one with this update revision. */
function setBefore({ moments }: History, moment: number, revision?: string): JsonObject {
  const wants = (set: SetObject) =>
    revision === undefined || `${set.n}-${revisionHash(set.spec.img, set.st.cc ?? 0)}` === revision;
  const before = moments.slice(0, moment).filter(({ change }) => change?.k === 'set' && wants(change));
  return before.at(-1)?.row.obj ?? {};
}

const templateOf = (set: JsonObject): JsonObject => object(object(set, 'spec'), 'template');

function ownerReferences(set: JsonObject): Json {
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      name: objectName(set),
      uid: text(metadataOf(set), 'uid'),
      controller: true,
      blockOwnerDeletion: true,
    },
  ];
}

const metadataFields = (made: JsonObject): Fields => {
  const { name, generateName, namespace, labels, annotations, finalizers, ownerReferences: owners } = metadataOf(made);
  return { name, generateName, namespace, labels, annotations, finalizers, ownerReferences: owners };
};

const specFields = (spec: Fields): Fields =>
  Object.fromEntries(Object.entries(spec).map(([field, value]) => [`spec.${field}`, value]));

function podFields(history: History, moment: number, pod: JsonObject): [Fields, Fields] {
  const revision = labelsOf(pod)[REVISION_LABEL] ?? '';
  const set = setBefore(history, moment);
  const template = templateOf(setBefore(history, moment, revision));
  const ours = podOf(
    { ...set, spec: { ...object(set, 'spec'), template } },
    ordinalIn(objectName(pod)) ?? -1,
    revision,
    history.profile.labelsPodIndex,
  );
  const asked = object(ours, 'spec');
  return [
    {
      ...metadataFields(pod),
      annotations: withoutLimits(pod),
      ...specFields(withoutAdmission(object(pod, 'spec'), asked, hasLimits(pod))),
    },
    {
      ...metadataFields(ours),
      ownerReferences: ownerReferences(set),
      ...specFields({
        ...asked,
        subdomain: text(asked, 'subdomain') === '' ? undefined : asked.subdomain,
        volumes: byName(list(asked, 'volumes')),
      }),
    },
  ];
}

/** Fields of every pod from admission plugins (plugin/pkg/admission: serviceaccount, defaulttolerationseconds, priority) or defaults. */
const ADMITTED = [
  'serviceAccountName',
  'serviceAccount',
  'tolerations',
  'priority',
  'enableServiceLinks',
  'preemptionPolicy',
];
const isToken = (volume: JsonObject) => text(volume, 'name').startsWith('kube-api-access-');

/** The annotation of a pod whose resources come from a LimitRange (plugin/pkg/admission/limitranger). */
const LIMITED = 'kubernetes.io/limit-ranger';
const hasLimits = (pod: JsonObject): boolean => LIMITED in object(metadataOf(pod), 'annotations');

function withoutLimits(pod: JsonObject): JsonObject {
  const { [LIMITED]: _said, ...annotations } = object(metadataOf(pod), 'annotations');
  return annotations;
}

function withoutAdmission(spec: JsonObject, asked: JsonObject, limited: boolean): Fields {
  const tokenless = (container: JsonObject, index: number): Json => ({
    ...container,
    volumeMounts: list(container, 'volumeMounts').filter((mount) => !isToken(mount)),
    ...(limited ? { resources: list(asked, 'containers')[index]?.resources } : {}),
  });
  const kept = Object.entries(spec).filter(([field]) => field in asked || !ADMITTED.includes(field));
  return {
    ...Object.fromEntries(kept),
    volumes: byName(list(spec, 'volumes').filter((volume) => !isToken(volume))),
    containers: list(spec, 'containers').map(tokenless),
    ...(spec.initContainers === undefined ? {} : { initContainers: list(spec, 'initContainers').map(tokenless) }),
    ...(asked.tolerations === undefined
      ? {}
      : { tolerations: list(spec, 'tolerations').slice(0, list(asked, 'tolerations').length) }),
  };
}

/** Upstream adds the volumes of claims in random order, because it iterates over a map. */
const byName = (volumes: readonly JsonObject[]): JsonObject[] =>
  [...volumes].sort((a, b) => (text(a, 'name') < text(b, 'name') ? -1 : 1));

/** Admission adds a default class and a finalizer (plugin/pkg/admission/storage). */
function claimFields(history: History, moment: number, claim: JsonObject): [Fields, Fields] {
  const ours =
    claimsOfPod(setBefore(history, moment), ordinalIn(objectName(claim)) ?? -1).find(
      (each) => objectName(each) === objectName(claim),
    ) ?? {};
  const asked = object(ours, 'spec');
  const { storageClassName, ...spec } = object(claim, 'spec');
  return [
    {
      ...metadataFields(claim),
      finalizers: undefined,
      ...specFields({ ...spec, ...(asked.storageClassName === undefined ? {} : { storageClassName }) }),
    },
    { ...metadataFields(ours), finalizers: undefined, ...specFields(asked) },
  ];
}

/** stateful_set_utils.go:newRevision, controller_history.go:NewControllerRevision. Without a set that wants this name, all fields differ. */
function revisionFields(history: History, moment: number, revision: JsonObject): [Fields, Fields] {
  const name = objectName(revision);
  const set = setBefore(history, moment, name);
  const template = templateOf(set);
  return [
    { ...metadataFields(revision), data: revision.data },
    {
      name: objectName(set) === 'undefined' ? undefined : name,
      namespace: metadataOf(set).namespace,
      annotations: metadataOf(set).annotations,
      labels: {
        ...object(object(template, 'metadata'), 'labels'),
        'controller.kubernetes.io/hash': name.slice(name.lastIndexOf('-') + 1),
      },
      ownerReferences: ownerReferences(set),
      data: JSON.parse(revisionData(history.story.version, template)) as Json,
    },
  ];
}
