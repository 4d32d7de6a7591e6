import { maxReplicas } from './pods';
import type { StaticRule } from './rule';
import { typed } from '../../manifest/api/typed';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';

const id = 'hygiene/vertical-autoscaler';

/** Modes that evict pods. Without a mode it is Auto. */
const EVICTS = ['', 'Auto', 'Recreate', 'InPlaceOrRecreate'];

/** The default of `--min-replicas` of the updater: it leaves a workload with fewer pods alone. */
const MIN_REPLICAS = 2;

const autoscalersByTarget = perObject(({ others }: Manifests) =>
  Map.groupBy(
    others.filter(
      ({ apiVersion, kind }) => kind === 'VerticalPodAutoscaler' && apiVersion.startsWith('autoscaling.k8s.io/'),
    ),
    ({ raw }) => {
      const target = typed(raw, 'VerticalPodAutoscaler').spec?.targetRef;
      return JSON.stringify([target?.kind, target?.name]);
    },
  ),
);

export const verticalAutoscaler: StaticRule = {
  id,
  title: 'no VerticalPodAutoscaler evicts the only pod',
  aboutService: true,
  check: (subject, manifests) => {
    if (maxReplicas(subject, manifests) !== 1) return [];
    const own = autoscalersByTarget(nearby(manifests, subject.namespace)).get(
      JSON.stringify(['StatefulSet', subject.name]),
    );
    return (own ?? []).flatMap(({ name, raw, at }) => {
      const policy = typed(raw, 'VerticalPodAutoscaler').spec?.updatePolicy ?? {};
      const least = policy.minReplicas ?? MIN_REPLICAS;
      if (!EVICTS.includes(policy.updateMode ?? '') || least > 1) return [];
      return [
        {
          rule: id,
          severity: 'warning',
          message:
            `VerticalPodAutoscaler ${name} evicts the only pod of StatefulSet ${subject.name} when its` +
            ' recommendation changes',
          reason: 'the service is down until the pod has started again, at a time that nobody chose',
          advice: 'write updateMode: Initial, which sets the requests when the pod is replaced anyway',
          where: at('spec', 'updatePolicy', 'updateMode'),
        },
      ];
    });
  },
};
