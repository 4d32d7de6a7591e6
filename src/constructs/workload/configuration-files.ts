import { createHash } from 'crypto';
import { IConstruct } from 'constructs';
import { configKey, dnsLabel } from '../../admission/names';
import * as kplus from '../kplus';
import { sortedFiles } from '../scripts/checksum';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';
import { MAX_SIZE } from '../../manifest/object-size';

/**
 * Hash of the names, keys and values of these ConfigMaps. As an annotation of the pod template it makes a new revision,
 * so that a change of configuration is rolled out, and rolled back, like a change of the image.
 */
export function checksum(configMaps: readonly kplus.ConfigMap[]): string {
  const contents = configMaps.map(
    ({ name, data, binaryData }) => [name, sortedFiles(data), sortedFiles(binaryData)] as const,
  );
  contents.sort(([a], [b]) => (a < b ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(contents)).digest('hex');
}

/**
 * @throws if the API server refuses the name of the volume or of a file, or if the files are too large for a ConfigMap
 */
export function requireFiles(where: IConstruct, volume: string, files: { [name: string]: string }): void {
  requireName(where, 'the name of the configuration', volume, dnsLabel);
  for (const name of Object.keys(files)) requireName(where, `the name of a file of '${volume}'`, name, configKey);
  const bytes = Object.values(files).reduce((sum, text) => sum + Buffer.byteLength(text), 0);
  if (bytes <= MAX_SIZE.data) return;
  refuse(
    where,
    `the files of '${volume}' have ${bytes} bytes`,
    `a ConfigMap has room for ${MAX_SIZE.data}`,
    'Put them into an image, or into several ConfigMaps',
  );
}
