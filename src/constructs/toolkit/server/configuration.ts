import { ApiObject } from 'cdk8s';
import * as kplus from '../../kplus';
import { metadataFor } from '../../render/plain-object';
import { warn } from '../../validation/refuse';
import { requireFiles } from '../../workload/configuration-files';
import { StatefulWorkload } from '../../workload/stateful-workload';

export const configurationName = ({ name }: StatefulWorkload): string => `${name}-configuration`;

/** A ConfigMap with files of an engine. In the pod template, a change of these files would restart every server. */
export function configMap(workload: StatefulWorkload, files: { [name: string]: string }): kplus.ConfigMap {
  requireFiles(workload, 'configuration', files);
  const created = new kplus.ConfigMap(workload, 'Configuration', {
    metadata: metadataFor(workload, configurationName(workload)),
    data: files,
  });
  ApiObject.of(workload).addDependency(created);
  return created;
}

/** Adds files that running servers pick up. */
export function addLiveFiles(workload: StatefulWorkload, files: { [name: string]: string }): void {
  const map = workload.node.findChild('Configuration') as kplus.ConfigMap;
  for (const [name, text] of Object.entries(files)) if (!(name in map.data)) map.addData(name, text);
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

/**
 * For files with a setting on each line. Line ends at the end of a value do no harm, and neither do those after a
 * backslash in a file that continues such lines.
 *
 * Warns if a line end turns a part of a setting into another one.
 */
export function checkSingleLines(
  workload: StatefulWorkload,
  file: { readonly name: string; readonly continuesLines?: boolean },
  settings: { readonly [name: string]: string } = {},
): void {
  for (const [name, value] of Object.entries(settings)) {
    const line = `${name}=${value}`.trimEnd();
    if (!/[\r\n]/.test(file.continuesLines ? line.replace(/\\\r?\n/g, '') : line)) continue;
    warn(
      workload,
      `the setting ${JSON.stringify(name)} has a line end`,
      `${file.name} has a setting on each line, so the server reads the rest as another one`,
      'Write it on one line, and give each setting a key of its own',
    );
  }
}
