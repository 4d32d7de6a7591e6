/** The value of an annotation with a line `NAME=VALUE` for each fact. */
import type { StringMap } from './api/types';

export function formatAssignments(facts: { readonly [name: string]: string | number | undefined }): string {
  const known = Object.entries(facts).filter(([, value]) => value !== undefined);
  return known.map((entry) => entry.join('=')).join('\n');
}

export const parseAssignments = (text: string | undefined): StringMap | undefined =>
  text === undefined ? undefined : Object.fromEntries(text.split('\n').map((line) => line.split(/=(.*)/)));
