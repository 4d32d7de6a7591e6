/** Infers the writes that the API server refused from the controller's warnings, because recordings do not contain them. */
import type { History } from './rollout-history';
import type { Plan } from './trace-injections';
import { object, text } from '../src/admission/values';

/** The most seconds between a refused write and its event. */
const DELAY = 1;

/** The first match wins. */
const WARNINGS: readonly (readonly [text: RegExp, verb: string, kind: string])[] = [
  [/^create Claim (\S+) for Pod \S+ in StatefulSet \S+ failed error: /i, 'create', 'pvc'],
  [/failed to create PVC ([^\s:]+): /, 'create', 'pvc'],
  [/could not update claim (\S+) for delete policy ownerRefs: /i, 'update', 'pvc'],
  [/^create Pod (\S+) in StatefulSet \S+ failed error: (?!.*is being deleted)/i, 'create', 'pod'],
  [/^delete Pod (\S+) in StatefulSet \S+ failed error: /i, 'delete', 'pod'],
  [/^update Pod (\S+) in StatefulSet \S+ failed error: /i, 'update', 'pod'],
];

/** The API server refuses the write every time. */
const ALWAYS = 99;

/** The refused write that a warning reports, if any. */
export function refusalIn(message: string): Plan | undefined {
  for (const [complaint, verb, kind] of WARNINGS) {
    const [, name] = complaint.exec(message) ?? [];
    if (name !== undefined)
      return {
        verb,
        kind,
        name,
        error: message.includes('Operation cannot be fulfilled') ? 'conflict' : '',
        left: ALWAYS,
      };
  }
  return undefined;
}

/** After this many events about one object, client-go drops new ones (rollout-correlator.ts). Older warnings then count too. */
const SILENCE = 25;

/** The controller's warnings between these times. */
export function complaintsBetween({ moments, set }: History, from: number, to: number): string[] {
  const past = moments.filter(
    ({ row: { t, obj } }) => obj?.kind === 'Event' && object(obj, 'involvedObject').name === set && t <= to + DELAY,
  );
  const complaints = past.filter(
    ({ row: { t, obj } }) => obj!.type === 'Warning' && (t >= from || past.length >= SILENCE),
  );
  return complaints.map(({ row: { obj } }) => text(obj!, 'message'));
}

/** The possible sets of refused writes between these times, judged by the warnings: none, each alone, or all. */
export function refusalsBetween(history: History, from: number, to: number): Plan[][] {
  const refusals = complaintsBetween(history, from, to)
    .map(refusalIn)
    .filter((refusal) => refusal !== undefined);
  const distinct = [
    ...new Map(refusals.map((refusal) => [`${refusal.verb} ${refusal.kind} ${refusal.name}`, refusal])).values(),
  ];
  return [[], ...distinct.map((refusal) => [refusal]), ...(distinct.length > 1 ? [distinct] : [])];
}
