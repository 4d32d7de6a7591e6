/** Gives each line outside of objects a meaning: a row, an event, a known message, the rest of one, or none. */
import { type LineContext, objectsIn } from './rows';
import { isNoise, isRemark } from './segments';
import { isKnownMessage, type PastedLine } from '../../diagnose/messages';
import { typed } from '../../manifest/api/typed';
import type { Location } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { REFUSAL_LINE, REFUSAL_START } from '../../refusals/read';

export interface Line {
  readonly text: string;
  readonly where: Location;
  readonly around: LineContext;
}

export interface ReadLines {
  readonly objects: JsonObject[];
  readonly messages: PastedLine[];
  readonly unread: PastedLine[];
}

/** Events that quote the output of a program, which can have several lines. */
const WITH_OUTPUT = /^(?:Unhealthy|FailedMount|Failed\w+Hook)$/;
/** The difference that the API server prints below a refusal. */
const DIFFERENCE = /^[-+\s@}]|^core\./;
/** The rest of a longer message counts as not read. */
const LONGEST_MESSAGE = 8000;

export function readLines(lines: readonly Line[]): ReadLines {
  const { objects, messages, unread }: ReadLines = { objects: [], messages: [], unread: [] };
  let open: 'output' | 'difference' | 'steps' | undefined;
  for (const { text, where, around } of lines) {
    const pasted = { text: text.trim().replace(/\s+/g, ' '), where, namespace: around.namespace ?? 'default' };
    const event = objects.at(-1)!;
    const message = messages.at(-1)!;
    if (open === 'steps' && REFUSAL_LINE.test(text) && (message.below ?? '').length < LONGEST_MESSAGE) {
      messages[messages.length - 1] = { ...message, below: `${message.below ?? ''}\n${text}` };
      continue;
    }
    const [found] = objectsIn(text, around);
    // The refusal of a pod is a cause of its workload.
    const isMessage = isKnownMessage(text) && found?.reason !== 'FailedCreate';
    if (found !== undefined || isMessage) {
      if (found !== undefined) objects.push(found);
      if (isMessage) messages.push(pasted);
      const hasOutput = WITH_OUTPUT.test(typed(found, 'Event').reason ?? '');
      open = isMessage && text.includes(' is invalid: ') ? 'difference' : hasOutput ? 'output' : undefined;
      if (isMessage && found === undefined && REFUSAL_START.test(text)) open = 'steps';
    } else if (pasted.text === '' || isNoise(text)) {
      open = undefined;
    } else if (
      open === 'output' &&
      !isRemark(pasted.text) &&
      (typed(event, 'Event').message ?? '').length < LONGEST_MESSAGE
    ) {
      objects[objects.length - 1] = { ...event, message: `${typed(event, 'Event').message ?? ''} ${pasted.text}` };
    } else if (open === 'difference' && DIFFERENCE.test(text) && (message.below ?? '').length < LONGEST_MESSAGE) {
      messages[messages.length - 1] = { ...message, below: `${message.below ?? ''}\n${text}` };
    } else {
      unread.push(pasted);
      open = undefined;
    }
  }
  return { objects, messages, unread };
}
