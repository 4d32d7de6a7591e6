import { ApiObject } from 'cdk8s';
import * as kplus from '../../kplus';
import { requireFiles } from '../../workload/configuration-files';
import { StatefulWorkload } from '../../workload/stateful-workload';

export const configurationName = ({ name }: StatefulWorkload): string => `${name}-configuration`;

/** A ConfigMap with files of an engine. In the pod template, a change of these files would restart every server. */
export function configMap(workload: StatefulWorkload, files: { [name: string]: string }): kplus.ConfigMap {
  requireFiles(workload, 'configuration', files);
  const created = new kplus.ConfigMap(workload, 'Configuration', {
    metadata: {
      name: configurationName(workload),
      namespace: workload.metadata.namespace,
      labels: workload.matchLabels,
    },
    data: files,
  });
  ApiObject.of(workload).addDependency(created);
  return created;
}

const VOLUME = 'ConfigurationVolume';

/** A volume with the ConfigMap. */
export function configuration(workload: StatefulWorkload, files: { [name: string]: string }): kplus.Volume {
  return kplus.Volume.fromConfigMap(workload, VOLUME, configMap(workload, files), {
    name: 'configuration',
  });
}

/** The volume that `configuration` has made, for a task. */
export const configurationVolume = ({ node }: StatefulWorkload): kplus.Volume => node.findChild(VOLUME) as kplus.Volume;
