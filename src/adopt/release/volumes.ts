/** The claims that hold the data of a set. */
import type { ChartWorkload } from './chart-workload';
import { typed } from '../../manifest/api/typed';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../../manifest/api/types';
import { metadataOf } from '../../manifest/metadata';
import { CannotAdopt } from '../engines/adopter';

export interface Storage {
  /** The name of the volume in the pod. */
  readonly name: string;
  /** Absent if the set mounts an existing claim. */
  readonly template?: PersistentVolumeClaim;
  /** By ordinal. */
  readonly claims: readonly string[];
  /** The folder of the volume that the server mounts. Other folders may have the data of other programs. */
  readonly subPath?: string;
  /** The place of the data within that folder. */
  readonly within: string;
  /** The spec of the claim or its template. Absent if the input lacks the claim. */
  readonly spec?: PersistentVolumeClaimSpec;
  /** Whether no second pod can mount the claim, not even on the same node. */
  readonly isForOnePod: boolean;
}

export function findStorage(server: ChartWorkload, dataPath: string): Storage | undefined {
  const mount = server.mountAt(dataPath);
  if (mount === undefined) return undefined;
  const { name, volume, index } = mount;
  const volumeMount = server.volumeMounts[index];
  if (volumeMount.subPathExpr) {
    throw new CannotAdopt(
      `${server.name} has its data in a subPathExpr, whose directory the steps cannot know. ` +
        'Write that directory as subPath first',
    );
  }
  const subPath =
    (volumeMount?.subPath ?? '')
      .split('/')
      .filter((part) => part !== '')
      .join('/') || undefined;
  const within = mount.within.slice(subPath?.length).replace(/^\//, '');
  const template = (server.spec.volumeClaimTemplates ?? []).find((each) => metadataOf(each).name === name);
  const claim = volume?.persistentVolumeClaim?.claimName ?? '';
  if (template === undefined && claim === '') return undefined;
  const { spec } = template ?? typed(server.find('PersistentVolumeClaim', claim)?.raw, 'PersistentVolumeClaim');
  const claims = template ? server.pods.map((pod) => `${name}-${pod}`) : [claim];
  const isForOnePod = (spec?.accessModes ?? []).includes('ReadWriteOncePod');
  return { name, template, claims, subPath, within, spec, isForOnePod };
}

/** @throws CannotAdopt if the data are not on a claim */
export function requireStorage(server: ChartWorkload, dataPath: string): Storage {
  const storage = findStorage(server, dataPath);
  if (storage !== undefined) return storage;
  throw new CannotAdopt(
    `${dataPath} of StatefulSet ${server.name} is not on a PVC, so its data end with its pods, ` +
      'and no step may stop them. Deploy a StatefulDatabase under another name, and copy the data with the tools of ' +
      'the database',
  );
}
