import { field, mostReplicas } from './pods';
import type { StaticRule } from './rule';
import { groupedBy } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { numberIf, object, text } from '../../manifest/values';

const id = 'hygiene/vertical-autoscaler';

/** Modes that evict pods. Without a mode it is Auto. */
const EVICTS = ['', 'Auto', 'Recreate', 'InPlaceOrRecreate'];

/** The default of `--min-replicas` of the updater: it leaves a workload with fewer pods alone. */
const MIN_REPLICAS = 2;

const autoscalersByTarget = perObject(({ others }: Manifests) =>
  groupedBy(
    others.filter(
      ({ apiVersion, kind }) => kind === 'VerticalPodAutoscaler' && apiVersion.startsWith('autoscaling.k8s.io/'),
    ),
    ({ raw }) => JSON.stringify(['kind', 'name'].map((name) => field(raw, 'spec', 'targetRef', name))),
  ),
);

export const verticalAutoscaler: StaticRule = {
  id,
  title: 'no VerticalPodAutoscaler evicts the only pod',
  aboutService: true,
  check: (subject, manifests) => {
    if (mostReplicas(subject, manifests) !== 1) return [];
    const own = autoscalersByTarget(nearby(manifests, subject.namespace)).get(
      JSON.stringify(['StatefulSet', subject.name]),
    );
    return (own ?? []).flatMap(({ name, raw, at }) => {
      const policy = object(object(raw, 'spec'), 'updatePolicy');
      const least = numberIf(policy, 'minReplicas') ?? MIN_REPLICAS;
      if (!EVICTS.includes(text(policy, 'updateMode')) || least > 1) return [];
      return [
        {
          rule: id,
          severity: 'warning',
          message: `VerticalPodAutoscaler ${name} evicts the only pod of StatefulSet ${subject.name} when its recommendation changes`,
          reason: 'the service is down until the pod has started again, at a time that nobody chose',
          advice: 'write updateMode: Initial, which sets the requests when the pod is replaced anyway',
          where: at('spec', 'updatePolicy', 'updateMode'),
        },
      ];
    });
  },
};
