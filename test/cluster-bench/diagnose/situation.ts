import { Scene } from './scene';

export interface Situation {
  /** Brings the workload there. */
  readonly make: (scene: Scene) => Promise<unknown>;
  /** The first line of the answer. */
  readonly says: RegExp;
  /** What a person does about the steps in words that match. Preconditions that none matches are taken as checked. */
  readonly person?: readonly (readonly [words: RegExp, act: (scene: Scene, words: string) => Promise<unknown>])[];
  /** For a pod that is slow, or a drain that waits: lets it finish after the steps. */
  readonly finish?: (scene: Scene) => Promise<unknown>;
  /** Present if the steps give a claim a new volume, and say so. The old volume still has to stay. */
  readonly replacesVolume?: true;
}

export interface Situations {
  /** The name is that of the namespace. */
  readonly [name: string]: Situation;
}

/** Stands for everything outside of the cluster that a person repairs (see `pod-faults.ts`). */
export const remedy = (scene: Scene): Promise<void> => scene.create('configmaps', { metadata: { name: 'remedy' } });
