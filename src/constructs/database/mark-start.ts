import { Lazy } from 'cdk8s';
import { startDigest } from '../../admission/start-digest';
import { START_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { StatefulWorkload } from '../workload/stateful-workload';

/** Notes how the pods start before any JSON patch, so that `prove` can tell whether they still do. */
export function markStart(workload: StatefulWorkload): void {
  const produce = (): string => {
    const maps = workload.node.findAll().filter((each): each is kplus.ConfigMap => each instanceof kplus.ConfigMap);
    const { spec } = kplus.k8s.KubePod.manifest({ spec: workload._toPodSpec() });
    return startDigest(spec, (name, key) => maps.find((each) => each.name === name)?.data[key]);
  };
  workload.metadata.addAnnotation(START_ANNOTATION, Lazy.any({ produce }));
}
