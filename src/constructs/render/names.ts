import { createHash } from 'crypto';

export const shortHash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);

/**
 * Makes a DNS label from a user's text, such as the name of a database, and a suffix. If the text has to be changed or
 * cut for that, it gets a hash, so that different texts keep different names.
 */
export function labelFrom(text: string, suffix: string, maxLength = 63): string {
  const plain = text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  if (plain === text && text.length + suffix.length < maxLength) return `${text}-${suffix}`;
  const ending = `-${shortHash(text)}-${suffix}`;
  return plain.slice(0, maxLength - ending.length).replace(/-$/, '') + ending;
}
