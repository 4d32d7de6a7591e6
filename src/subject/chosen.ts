import { Subject, subjectOf } from '.';
import { RequestError } from '../base/request';
import { type Cluster, clusterOf } from '../environment';
import { setsNamed, theOne } from './named';
import { admitted } from '../admission/admitted';
import type { Kubernetes } from '../environment/kubernetes';
import { type ClusterOptions, whereOf } from '../environment/options';
import { isNamed } from '../manifest/named';
import type { Manifests } from '../manifest/objects';
import type { ReadResult } from '../manifest/read';

/** The result of `readManifests`, and the number of files read. */
export interface ProveInput extends ReadResult {
  readonly files: number;
  /**
   * The units that are applied separately, such as overlays. Guarantees are about one unit at a time.
   * @default - everything is applied together
   */
  readonly units?: readonly UnitInput[];
  /** The number of files without any object for a cluster, such as values of charts. @default - none */
  readonly passedOver?: number;
  /** Whether input without a set passes, as a repository does. @default - it is inconclusive */
  readonly mayBeEmpty?: true;
}

/** Why nothing applies a set: it is input of a test, or its file lies in a kustomization that does not name it. */
export type Aside = 'test data' | 'unreferenced';

export interface UnitInput extends Pick<ReadResult, 'manifests'> {
  /** The folder or file that is applied. */
  readonly unit: string;
  /** Why its sets do not count for the exit code. @default - they count */
  readonly aside?: Aside;
  /** Whether it is a chart with its own values, which leave the amounts of cpu and memory to the chart's users. */
  readonly hasChartDefaults?: true;
}

/** The subjects of a proof: each set with the objects and the cluster that affect it. */
export function subjectsOf(manifests: Manifests, kubernetes: Kubernetes, cluster: Cluster): Subject[] {
  return manifests.statefulSets.map((set) => subjectOf(set, kubernetes, manifests, cluster));
}

/** The sets that `set` names, as the API server stores them. Throws a RequestError if there is none. */
export function subjectsNamed(
  input: ProveInput,
  options: ClusterOptions & { readonly set?: string },
): { subjects: readonly Subject[]; manifests: Manifests } {
  const { kubernetes, profile } = whereOf(options);
  const { manifests, refusals } = admitted(input.manifests, kubernetes);
  const refusal = refusals.find(
    ({ object }) => input.manifests.statefulSets.includes(object) && isNamed(object, options.set),
  );
  if (refusal !== undefined) {
    throw new RequestError(`Kubernetes ${kubernetes.version} rejects it: ${refusal.diagnostics[0].message}`);
  }
  return {
    subjects: setsNamed(subjectsOf(manifests, kubernetes, clusterOf(profile, manifests)), options.set),
    manifests,
  };
}

/** The one set that `set` names. If there are several, throws a RequestError with their names. */
export function chosenSubject(...asked: Parameters<typeof subjectsNamed>): { subject: Subject; manifests: Manifests } {
  const { subjects, manifests } = subjectsNamed(...asked);
  return { subject: theOne(subjects), manifests };
}
