/** Recognizes the names of secrets: variables, options, keys of a configuration, and fields. */

const SUSPECT_WORDS = [
  'pass|pwd|pw(?![a-z])|psk|secret|token|key|auth|cred|salt|pepper|cookie|jaas|conninfo|dsn|url|uri|hook|pin\\b|seed',
  'jwt|hmac|bearer|licen[cs]e|rename.command|otp\\b|code\\b|signature|login',
];
const SUSPECT = new RegExp(SUSPECT_WORDS.join('|'), 'i');

/** Whether even a number under this name may be a secret. It errs towards yes: `key_buffer_size` counts. */
export const maySuggestSecret = (name: string): boolean => SUSPECT.test(name.replaceAll('_', '-'));

/** The last word of a name, such as `PGPASSWORD` or `masterauth`. */
const LAST_WORD = [
  '(?:passw(?:or)?ds?|passphrase|passcode|pwd|secret|token|credentials?|apikey)\\d{0,2}',
  '(?:require|root|admin|user|db|store|key|bind|pg|ssh)pass|(?:master|primary)auth',
  '(?:^| )(?:pass|pw|psk|pin|auth|salt|pepper|cookie|jwt|hmac|sig|signature)',
  '(?:api|access|account|secret|private|encryption|signing|auth|master|licen[cs]e|app|shared|client|root) ?key(?: base)?',
  '(?:passw(?:or)?d|secret|token) (?:hash|value|data|b64|base 64|sha 256 hex)',
];
const SECRET = new RegExp(`(?:${LAST_WORD.join('|')})$`);

/** These name a Secret object, or tell clusters apart. */
const NO_SECRET = /(?:existing|pull|tls) secret$|cluster token$/;

/** Only the end of a name counts. */
const NAME_END = 64;

/** Whether the value under this name is the secret itself: `DB_PASSWORD` and `apiKey`, but not `DB_PASSWORD_FILE`. */
export function namesSecret(name: string): boolean {
  const words = name
    .slice(-NAME_END)
    .replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Za-z])(?=\d)/g, ' ')
    .toLowerCase()
    .replace(/[^a-z\d]+/g, ' ')
    .trim();
  return !NO_SECRET.test(words) && (SECRET.test(words) || SECRET.test(words.replace(/ (?:\d{1,3}|old|new)$/, '')));
}
