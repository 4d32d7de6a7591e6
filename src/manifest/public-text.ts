/** Decides whether a value that a user has written may be shown in a report, a snapshot or an annotation. */

const SECRET_NAME = new RegExp(
  'pass|pwd|pw(?![a-z])|psk|secret|token|key|auth|cred|salt|pepper|cookie|jaas|conninfo|dsn|url|uri|hook|pin\\b|seed|' +
    'jwt|hmac|bearer|licen[cs]e|rename.command',
  'i',
);

/** Numbers, switches, quantities, schedules, and short names and paths. Any other text may have a secret in it. */
const PLAIN_WORD = /^(?:[a-zA-Z]{0,16}|v?\d{1,6}[a-zA-Z%]{0,3}|[a-z]{1,12}\d{1,2})$/;

export const isPublicText = (name: string, text: string): boolean =>
  !SECRET_NAME.test(name) && text.length <= 60 && text.split(/:\/\/|[-_./, *]/).every((word) => PLAIN_WORD.test(word));

/** Stands for a text, and changes with it. Its 16 bits of FNV-1a are too few to confirm a guessed password. */
export function hiddenText(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return `(text ${((hash ^ (hash >>> 16)) & 0xffff).toString(16).padStart(4, '0')})`;
}

export const publicText = (name: string, text: string): string => (isPublicText(name, text) ? text : hiddenText(text));
