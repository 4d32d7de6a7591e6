import { createHash } from 'crypto';
import { withoutMessages } from '../../manifest/scripts';

export const checksumOfFiles = (files: Record<string, string>): string =>
  createHash('sha256')
    .update(JSON.stringify(sortedFiles(files)))
    .digest('hex');

/** Neither the order of the keys nor the messages of our scripts change a hash. */
export function sortedFiles(data: Record<string, string>): string[][] {
  return Object.entries(data)
    .map(([key, text]) => [key, withoutMessages(text)])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}
