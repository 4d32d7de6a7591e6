/** Converts objects of a real API server into the short format of traces (trace-format.ts). */
import type { Change, Claim, Pod, Revision, SetObject } from './trace-format';
import { revisionData } from '../src/admission/revision-name';
import { claimTemplatesOf, isTerminating, livePod, liveStatus, ownersOf } from '../src/diagnose/live/metadata';
import type { JsonObject } from '../src/manifest/json';
import { metadataOf, objectName } from '../src/manifest/metadata';
import { list, number, object, text } from '../src/admission/values';

const KINDS: Readonly<Record<string, string>> = { StatefulSet: 'set', Pod: 'pod' };

/** Replaces UIDs by numbers: `db-0#2` is the second pod with the name db-0. */
export class Incarnations {
  private readonly seen = new Map<string, string[]>();

  public of(kind: string, name: string, uid: string): string {
    const known = this.seen.get(`${kind} ${name}`) ?? [];
    if (!known.includes(uid)) known.push(uid);
    this.seen.set(`${kind} ${name}`, known);
    return `${name}#${known.indexOf(uid) + 1}`;
  }

  public ofObject(whole: JsonObject): string {
    return this.of(text(whole, 'kind'), objectName(whole), text(metadataOf(whole), 'uid'));
  }

  public ownersOf(whole: JsonObject): string[] {
    return ownersOf(whole).map(
      ({ kind, name, uid, isController, blocksDeletion }) =>
        `${KINDS[kind] ?? kind.toLowerCase()}:${this.of(kind, name, uid)}${isController ? ':c' : ''}${blocksDeletion ? ':b' : ''}`,
    );
  }
}

/** @param version of Kubernetes, because the stored data of a template differ between versions */
function setChange(whole: JsonObject, version: string, incarnations: Incarnations): SetObject {
  const spec = object(whole, 'spec');
  const status = liveStatus(whole);
  const strategy = object(spec, 'updateStrategy');
  const rolling = object(strategy, 'rollingUpdate');
  const progressing = list(object(whole, 'status'), 'conditions').find(({ type }) => type === 'Progressing');
  const retention = object(spec, 'persistentVolumeClaimRetentionPolicy');
  const claims = claimTemplatesOf(whole);
  return {
    k: 'set',
    n: objectName(whole),
    uid: incarnations.ofObject(whole),
    del: isTerminating(whole),
    gen: number(metadataOf(whole), 'generation'),
    spec: {
      replicas: number(spec, 'replicas'),
      start: number(object(spec, 'ordinals'), 'start'),
      pmp: text(spec, 'podManagementPolicy'),
      strategy: text(strategy, 'type'),
      ru: strategy.rollingUpdate !== undefined,
      partition: number(rolling, 'partition'),
      ...(rolling.maxUnavailable === undefined ? {} : { maxUnavailable: String(rolling.maxUnavailable) }),
      minReady: number(spec, 'minReadySeconds'),
      rhl: number(spec, 'revisionHistoryLimit'),
      retain: [text(retention, 'whenDeleted'), text(retention, 'whenScaled')],
      ...(claims.length === 0 ? {} : { claims }),
      // The data of the whole template in place of an image, for RolloutTemplates.
      img: revisionData(version, object(spec, 'template')),
      sel: object(object(spec, 'selector'), 'matchLabels') as Record<string, string>,
    },
    st: {
      replicas: status.replicas,
      ready: status.ready,
      avail: status.available,
      cur: status.current,
      upd: status.updated,
      curRev: status.currentRevision,
      updRev: status.updateRevision,
      ...(status.collisions === undefined ? {} : { cc: status.collisions }),
      og: status.observedGeneration,
      ...(progressing === undefined
        ? {}
        : { cond: `${progressing.status} ${progressing.reason}: ${progressing.message}` }),
    },
  };
}

function podChange(whole: JsonObject, incarnations: Incarnations): Pod {
  const pod = livePod(whole);
  return {
    k: 'pod',
    n: pod.name,
    uid: incarnations.ofObject(whole),
    ph: pod.phase,
    rdy: pod.isReady,
    ...(pod.readySince === undefined ? {} : { rt: pod.readySince }),
    del: pod.isTerminating,
    node: pod.node !== undefined,
    rev: pod.revision,
    ...(pod.podName === pod.name ? {} : { pn: pod.podName ?? '' }),
    ...(pod.claims.length === 0 ? {} : { pvc: pod.claims }),
    lbl: pod.labels,
    own: incarnations.ownersOf(whole),
  };
}

function claimChange(whole: JsonObject, incarnations: Incarnations): Claim {
  return { k: 'pvc', n: objectName(whole), refs: incarnations.ownersOf(whole), del: isTerminating(whole) };
}

function revisionChange(whole: JsonObject, incarnations: Incarnations): Revision {
  return { k: 'cr', n: objectName(whole), num: number(whole, 'revision'), own: incarnations.ownersOf(whole) };
}

/** Undefined for kinds that the controller does not read. */
export function changeOf(whole: JsonObject, version: string, incarnations: Incarnations): Change | undefined {
  switch (whole.kind) {
    case 'StatefulSet':
      return setChange(whole, version, incarnations);
    case 'Pod':
      return podChange(whole, incarnations);
    case 'PersistentVolumeClaim':
      return claimChange(whole, incarnations);
    case 'ControllerRevision':
      return revisionChange(whole, incarnations);
    default:
      return undefined;
  }
}
