import type { Gap } from './repository-files';
import type { Applier } from '../../manifest/applier';
import type { Diagnostic, Sentence } from '../../manifest/diagnostic';
import type { Json, JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import type { ReadResult } from '../../manifest/read';
import type { UnitInput } from '../../prove';
import type { Source } from '../fetch/source';
import type { RefusedUnit } from '../../plan/units/unit';

/** Objects that are applied together, before they are read. */
export type Unit = Plain | Rendered | RemoteUnit | HelmfileUnit | UnknownUnit;

/** A unit whose objects kustomize or helm makes from its files. */
export type Rendered = KustomizationUnit | ChartUnit;

/** The facts about a unit that an object of Flux or Argo CD, or a helmfile, declares. */
export interface Declared {
  readonly applier: Applier;
  /** The applier in a message, such as `HelmRelease apps/db`. It is the same in both versions of a change. */
  readonly id: string;
  /** The unit that has the applier's object. */
  readonly parent: Unit;
  /** The namespace of objects that name none. */
  readonly namespace?: string;
  /** The branch that is taken to be these files, and the cluster. If they change, the files do not show the effect. */
  readonly target?: string;
  /** The other objects that decide its content, such as `OCIRepository db` and `ConfigMap values`. */
  readonly sources?: readonly string[];
  /** Files that the declaration was made from, beside the files of the parent. */
  readonly reads?: readonly string[];
  /** The source objects of Flux that it refers to, such as its OCIRepository. */
  readonly sourceObjects?: readonly JsonObject[];
  /** Present if the declaration names a file or folder that its tool cannot read. */
  readonly refusal?: Refusal;
}

/** An error in rendering that the user's own tool would have, too. */
export interface Refusal extends Pick<RefusedUnit, 'step' | 'error'> {
  /** Whether the tool may have more input than the repository. Then it counts only if the old version renders. */
  readonly needsOldVersion?: boolean;
  /** Whether only the strict mode of Flux has the error. An old version with it may well have been applied. */
  readonly needsStrictMode?: boolean;
}

interface Named {
  /** The folder as the user sees it, with the files of values; for a release, its `id`. */
  readonly name: string;
  /** Absent if the repository does not say who applies it. */
  readonly declared?: Declared;
}

export interface KustomizationUnit extends Named {
  readonly kind: 'kustomization';
  readonly folder: string;
  readonly variables?: Variables;
  /** The fields that Flux or Argo CD adds to the kustomization. */
  readonly edits?: JsonObject;
  /** For a folder without a kustomization: the resources of the one that Flux makes. */
  readonly resources?: readonly string[];
}

/** The arguments with which a chart is rendered. */
export interface ChartOptions {
  /** Files that override the chart's own values. As for helm, the last one wins. */
  readonly values: readonly string[];
  /** More values, as YAML. They override the values of all files. */
  readonly inline?: readonly string[];
  /** As `helm template --set` takes them. */
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
  /** Whether files of `values` that are not there are skipped. */
  readonly mayLackValues?: boolean;
  /** Whether `values` replaces the chart's values.yaml, as `valuesFiles` of Flux does. */
  readonly replacesValues?: boolean;
  /** Values that the release gets and that cannot be had here, such as `Secret db-values`. */
  readonly unknown?: readonly string[];
  /** Their encrypted texts, so that a change of them is noticed. */
  readonly encrypted?: readonly string[];
  readonly release?: string;
  readonly namespace?: string;
  /** The capabilities that the declaration states in place of the capabilities of the cluster. */
  readonly kubeVersion?: string;
  readonly apiVersions?: readonly string[];
  /** Flux adds the digest of an OCIRepository to the version of its chart. */
  readonly build?: string;
  /** The fields of kustomizations that change the output, one after the other. */
  readonly postRenderers?: readonly JsonObject[];
  /** The definitions in `crds` are `objects` like the others, or `apart` from the release. @default - left out */
  readonly crds?: 'objects' | 'apart';
  readonly skipsHooks?: boolean;
  readonly skipsSchema?: boolean;
  /** Whether the chart is only rendered, by Argo CD or kustomize: then `lookup` finds nothing. */
  readonly isOnlyRendered?: boolean;
}

export interface ChartUnit extends Named, ChartOptions {
  readonly kind: 'chart';
  readonly folder: string;
  /** Whether it is a guess that anybody applies the chart with these values. Then it may fail to render. */
  readonly isGuessed?: boolean;
}

/** Manifests that are applied as they are written. */
export interface Plain extends Named {
  readonly kind: 'plain';
  readonly files: readonly string[];
  readonly variables?: Variables;
  /** The content of the files, if they were already read to see whether they are one unit. */
  readonly parsed?: ReadResult;
}

/** A chart or a folder from elsewhere. */
export interface RemoteUnit extends Named {
  readonly kind: 'remote';
  readonly declared: Declared;
  readonly source: Source;
  /** Leads to the unit in the fetched content. Gets its folder, and the digest of a chart. */
  readonly pointerIn: (folder: string, digest?: string) => Pointer;
}

/** A helmfile. It has no objects, and declares releases. */
export interface HelmfileUnit extends Named {
  readonly kind: 'helmfile';
  readonly file: string;
  /** A helmfile with several environments declares a unit for each, so that one can fail alone. */
  readonly environment?: string;
}

/** A unit whose objects cannot be found from the repository. */
export interface UnknownUnit extends Named {
  readonly kind: 'unknown';
  /** Whether its declaration needs YAML that cannot be parsed, so that its tool fails too. */
  readonly hasSyntaxError?: true;
  readonly declared: Declared;
  /** Completes "because". */
  readonly reason: Sentence;
  readonly advice: Sentence;
  /** The fields from elsewhere that decide its objects, so that their change is noticed. */
  readonly depends?: Json;
}

/** A folder that Flux, Argo CD, helmfile or the user applies, with the options for whatever is in it. */
export interface Pointer {
  readonly folder: string;
  readonly declared?: Declared;
  /**
   * Present if Flux is asked to fill in variables. The variables of `substituteFrom` are added when the unit is read.
   */
  readonly variables?: Variables;
  /** Fields that are added to the folder's kustomization. */
  readonly edits?: JsonObject;
  /** Argo CD: the files of a plain folder that are applied, by their paths in it. Flux applies all, at any depth. */
  readonly applies?: (path: string) => boolean;
  /** For a folder that is a chart. */
  readonly chart?: ChartOptions;
  /** Whether the folder has to be a chart. The unit then has the name of the release. */
  readonly isRelease?: boolean;
}

/** The thing that Flux, Argo CD or helmfile applies: a folder of the repository, or a unit that has none. */
export type Target = Pointer | Unit;

export const isPointer = (target: Target): target is Pointer => !('kind' in target);

/** The values that Flux fills in for `${NAME}`. */
export interface Variables {
  readonly [name: string]: string;
}

/** The content of one unit. */
export interface ReadUnit extends ReadResult, Pick<UnitInput, 'aside' | 'hasChartDefaults'> {
  /** The folder or file that is applied, as the user sees it. Absent if the whole input is one unit. */
  readonly unit?: string;
  /** Whether its folder alone would be read in another way: without the values or patches from other files. */
  readonly needsOthers?: boolean;
  /** The namespace that its release or Application gives to objects without one. */
  readonly namespace?: string;
  /** The number of files that it is made from. */
  readonly files: number;
}

export interface UnitResult {
  /** Absent if the unit cannot be read, or need not be. */
  readonly read?: ReadUnit;
  /** Findings about the unit if it is not read, or about any of its files that are not read. */
  readonly leftOut?: readonly Diagnostic[];
  /** The parts that it was read without. */
  readonly gaps?: readonly Gap[];
  /** `read` can still have objects: those without a missing file, or without the check of a chart's schema. */
  readonly refusal?: Refusal;
  /** If Flux fills in variables: the manifests before it does. */
  readonly unsubstituted?: readonly string[];
  /** For a helmfile: its releases, and the files that declare them. */
  readonly targets?: readonly Target[];
  readonly reads?: readonly string[];
  /** The definitions that are `apart`. */
  readonly crds?: readonly WrittenObject[];
  /** The name in Chart.yaml. */
  readonly chart?: string;
  /** Keys of Secrets that get another random value whenever the release changes. */
  readonly regenerated?: readonly Regenerated[];
  /** The output of kustomize or helm, by which equal units are recognized. */
  readonly output?: string;
}

export interface Regenerated {
  readonly secret: string;
  readonly key: string;
}
