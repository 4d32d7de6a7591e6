/**
 * Claims that were deleted while their pods run. Kubernetes keeps a claim as long as a scheduled pod uses it
 * (pvc_protection_controller.go), so nothing seems wrong until that pod is replaced. Then the claim disappears, by
 * default with its volume, and the new pod starts with an empty one.
 */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { JsonObject } from '../../manifest/json';
import { metadataOf, objectName } from '../../manifest/metadata';
import { claimNames, claimTemplates, podSpec, setSpec } from '../../manifest/workloads';
import { podDeletion, rebindStep, retainSteps, waitFor } from '../causes/advice';
import { isTerminating, ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, isReady, nodeNameOf } from '../live/pod';
import { volumeNameOf } from '../live/storage';
import type { Workload } from '../live/workload';
import type { Evidence, Findings } from '../report';

interface DeletedClaim {
  readonly pod: string;
  readonly name: string;
  readonly deletedAt: string;
  readonly volume: string;
  /** The step that makes the volume outlive the claim. None if it does already. */
  readonly retention: readonly Step[];
}

/** Reports an impending loss of data instead of the given findings, because it is more urgent. */
export function withDataLoss(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const deleted = deletedClaims(live, workload);
  if (deleted.length === 0) return found;
  const pods = [...new Set(deleted.map(({ pod }) => pod))];
  const { proof: { states = 0, everyOrder = false } = {} } = found;
  return {
    state: 'LOSES',
    what:
      `loses the data of ${pods.join(', ')} when ` +
      `${pods.length === 1 ? 'that pod is' : 'those pods are'} next replaced`,
    why: [
      ...deleted.map(whyOf),
      ...(found.state === 'SETTLED' ? [] : [`besides, it ${found.what}`]),
      ...(found.why ?? []),
    ],
    evidence: [...deleted.map(evidenceOf), ...(found.evidence ?? [])],
    described: found.described,
    steps: [
      ...deleted.flatMap((claim) => claim.retention),
      { words: `back up the data of ${pods.join(', ')}` },
      ...restoreSteps(workload, deleted, pods),
    ],
    proof: { states, everyOrder },
  };
}

/** A set may delete the claims of pods that it no longer wants. */
function isWanted({ kind, object }: Workload, pod: JsonObject): boolean {
  if (kind !== 'StatefulSet' || object === undefined) return !isTerminating(pod);
  const slot = (ordinalIn(objectName(pod)) ?? -1) - (setSpec(object).ordinals?.start ?? 0);
  return !isTerminating(object) && slot >= 0 && slot < (setSpec(object).replicas ?? 1);
}

function deletedClaims(live: LiveObjects, workload: Workload): DeletedClaim[] {
  return workload.pods
    .filter((pod) => (nodeNameOf(pod) !== '' || isReady(pod)) && !hasEnded(pod) && isWanted(workload, pod))
    .flatMap((pod) =>
      claimNames(podSpec(pod)).flatMap((name): DeletedClaim[] => {
        const claim = live.find('PersistentVolumeClaim', name, workload.namespace) ?? {};
        const volume = volumeNameOf(claim);
        if (!isTerminating(claim) || volume === '') return [];
        const deletedAt = metadataOf(claim).deletionTimestamp ?? '';
        return [
          {
            pod: objectName(pod),
            name,
            deletedAt,
            volume,
            retention: retainSteps(volume, live.find('PersistentVolume', volume)),
          },
        ];
      }),
    );
}

const whyOf = ({ pod, name, volume, retention: steps }: DeletedClaim): string =>
  `the PVC ${name} was deleted, which cannot be undone: it goes when ${pod} stops, ` +
  (steps.length === 0
    ? `and ${pod} gets an empty volume; ${volume} keeps the data`
    : `and the volume ${volume} with its data too`);

const evidenceOf = ({ name, deletedAt }: DeletedClaim): Evidence => ({
  object: `PersistentVolumeClaim ${name}`,
  reason: 'Terminating',
  message: deletedAt === '' ? 'the PVC is being deleted' : `deletionTimestamp ${deletedAt}`,
});

/**
 * Steps that give the old volumes to the new claims, for one pod after the other. A volume must lose the uid of its
 * claim before the controller creates the new one, so the set is deleted first and applied again at the end.
 */
function restoreSteps(workload: Workload, deleted: readonly DeletedClaim[], pods: readonly string[]): Step[] {
  const { name, namespace, kind, operator, object = {} } = workload;
  const isOfTemplate = (claim: DeletedClaim): boolean =>
    claimTemplates(object).some((template) => `${objectName(template)}-${claim.pod}` === claim.name);
  if (kind !== 'StatefulSet' || operator !== undefined || !deleted.every(isOfTemplate)) {
    const pause = operator === undefined ? '' : `pause the operator of ${operator.title}; `;
    const volumes = [...new Set(deleted.map(({ volume }) => volume))].join(', ');
    return [
      {
        words:
          `before the next restart: ${pause}stop the pod, take the uid out of the claimRef of ${volumes},` +
          ' and create the PVC again',
      },
    ];
  }
  const byPod = Map.groupBy(deleted, ({ pod }) => pod);
  const allReady = waitFor(workload, workload.pods.filter(isReady).length);
  return pods.flatMap((pod, index) => {
    const claims = byPod.get(pod) ?? [];
    return [
      {
        ...(index === 0 && {
          first: `when ${pod} may stop, pause what applies ${name} (Argo CD, Flux), and have its manifest at hand`,
        }),
        commands: [kubectl({ namespace }, ['delete', 'statefulset', name, '--cascade=orphan'])],
        cost: 'its pods and PVCs stay',
      },
      podDeletion(workload, pod, `${pod} is down until the StatefulSet is applied again`),
      {
        commands: [
          kubectl({ namespace }, [
            'wait',
            '--for=delete',
            ...claims.map((claim) => `pvc/${claim.name}`),
            '--timeout=10m',
          ]),
        ],
      },
      ...claims.map(({ volume }) => rebindStep(volume)),
      { words: `apply ${name} again` },
      ...(index + 1 < pods.length ? [allReady] : []),
    ];
  });
}
