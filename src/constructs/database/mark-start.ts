import { Chart, Lazy } from 'cdk8s';
import { startDigest } from '../../admission/start-digest';
import { START_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { mountScripts, ScriptTexts } from '../scripts/mount-scripts';
import { joinLines } from '../scripts/whole-lines';
import { checkCertificates, hasCheckedCertificates } from '../toolkit/tls/checked-certificates';
import { scriptsName } from '../workload/scripts-config-map';
import { StatefulWorkload } from '../workload/stateful-workload';
import { growthOf } from '../workload/volume-growth';

/** Notes how the pods start before any JSON patch, so that `prove` can tell whether they still do. */
export function markStart(workload: StatefulWorkload, props: StatefulDatabaseProps): void {
  const produce = (): string => {
    const maps = workload.node.findAll().filter((each): each is kplus.ConfigMap => each instanceof kplus.ConfigMap);
    const files = new Map(maps.map(({ name, data }) => [name, data]));
    const pod = JSON.parse(JSON.stringify(kplus.k8s.KubePod.manifest({ spec: workload._toPodSpec() })));
    growthOf(workload)?.addSidecar(pod);
    if (hasCheckedCertificates(props))
      checkCertificates(
        pod,
        workload.containers.map(({ name }) => name),
      );
    const texts: ScriptTexts = new Map();
    mountScripts(pod, scriptsName(workload.name), texts);
    files.set(scriptsName(workload.name), Object.fromEntries(texts));
    const metadata = {
      namespace: workload.metadata.namespace,
      labels: { ...Chart.of(workload).labels, ...props.labels },
    };
    for (const data of files.values()) joinLines({ metadata, data });
    return startDigest(pod.spec, (name, key) => files.get(name)?.[key]);
  };
  workload.metadata.addAnnotation(START_ANNOTATION, Lazy.any({ produce }));
}
