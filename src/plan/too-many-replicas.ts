/** Sets whose pods and claims are too many to name. */
import type { Applied } from './apply';
import { latestOf } from './neighbours';
import { thousands } from '../base/format';
import type { Diagnostic } from '../manifest/diagnostic';
import { number, object } from '../manifest/values';

/** The pods of a whole cluster (Kubernetes, "Considerations for large clusters"). */
const MOST_REPLICAS = 150_000;

export function tooManyReplicas(set: Applied): Diagnostic | undefined {
  const specs = [set.before, set.asked, set.after].map((each) => object(each ?? {}, 'spec'));
  const replicas = Math.max(...specs.map((spec) => number(spec, 'replicas')));
  const { name, at } = latestOf(set);
  return replicas <= MOST_REPLICAS
    ? undefined
    : {
        rule: 'manifest/limit',
        severity: 'warning',
        message: `StatefulSet ${name} is not checked: it has ${thousands(replicas)} replicas`,
        reason: `a cluster runs at most ${thousands(MOST_REPLICAS)} pods`,
        advice: 'write fewer replicas',
        where: at('spec', 'replicas'),
      };
}
