/**
 * Finds the secrets in a text that no list of harmless values can describe: a log, an event, or the error of a tool. A
 * secret is recognized by what stands before it, or by its form.
 */
import { isHarmless } from './harmless';
import { maySuggestSecret, namesSecret } from './names';

/** Stands for a secret. */
export const MASK = '***';

/** A part of a text, the end exclusive. */
export type Span = readonly [start: number, end: number];

/** Replaces each span, and each run of overlapping spans, by the mask. */
export function maskSpans(text: string, spans: readonly Span[]): string {
  let masked = '';
  let done = -1;
  for (const [start, end] of [...spans].sort((a, b) => a[0] - b[0])) {
    if (start > done) masked += text.slice(Math.max(done, 0), start) + MASK;
    done = Math.max(done, end);
  }
  return masked + text.slice(Math.max(done, 0));
}

/** The spans of the last group of each match. The pattern has the flags `d` and `g`. */
const lastGroups = (text: string, pattern: RegExp): Span[] =>
  Array.from(text.matchAll(pattern), ({ indices }) => indices!.at(-1)!);

/** `$PASSWORD`, `$(PASSWORD)`, and the words in capitals that our advice has in the place of a login. */
const PLACEHOLDER = /^(?:\$[A-Z_]{1,64}|\$\{\w{1,64}\}|\$\(\w{1,64}\)|PASSWORD|TOKEN|\*{3,8})$/;

/** For the schemes of databases, a user without a password is a name. For other schemes, it can be a token. */
const SCHEME_OF_DATABASE = /(?:sql|postgres|mariadb|mongodb|srv|ssh)$/;

/** The login of a URL ends at its last `@`, because people leave `@`, `/` and `#` in a password unescaped. */
function urlLogins(text: string): Span[] {
  const starts = Array.from(text.matchAll(/:\/\//g), ({ index }) => index + '://'.length);
  return starts.flatMap((start, index): Span[] => {
    const rest = text.slice(start, starts[index + 1]);
    const [url] = rest.split(/\s|"[,:}\]]/, 1);
    const [withSpaces = ''] = /^[\w.-]{0,64}:(?!\d{1,5}\b)[^@\n]{1,80}@/.exec(rest) ?? [];
    const login = (url.includes('@') ? url : withSpaces).replace(/@sha256:/, '');
    const end = login.lastIndexOf('@');
    if (end <= 0) return [];
    const [user, password] = login.slice(0, end).split(/:(.*)/s);
    const isPublic =
      password === undefined
        ? user === 'git' ||
          user.includes('/') ||
          SCHEME_OF_DATABASE.test(text.slice(Math.max(0, start - 16), start - 3))
        : PLACEHOLDER.test(password) || user.includes('/');
    return isPublic || (PLACEHOLDER.test(user) && password === undefined) ? [] : [[start, start + end]];
  });
}

/** The values in the query of a URL. @param isHidden decides by the name and the value */
function queryValues(text: string, isHidden: (name: string, value: string) => boolean): Span[] {
  return Array.from(text.matchAll(/[?&]([\w.-]{1,64})=([^\s&"']+)/dg))
    .filter(([, name, value]) => !PLACEHOLDER.test(value) && isHidden(name, value))
    .map(({ indices }) => indices![2]!);
}

/** The credentials within URLs. Our own sentences have none, so a whole report can be searched for them. */
export const urlSecrets = (text: string): Span[] => [...urlLogins(text), ...queryValues(text, namesSecret)];

/** `user:password@host` without a scheme, as the drivers of Go and `HTTP_PROXY` take it. */
function bareLogins(text: string): Span[] {
  return Array.from(text.matchAll(/[^\s"'`]+/g)).flatMap(({ 0: word, index }): Span[] => {
    const end = word.lastIndexOf('@');
    if (end < 0 || word.includes('://') || word.startsWith('@sha256:', end)) return [];
    const [, before, user] = /^([\w-]{1,64}=|\()?([\w.-]{1,64}):/.exec(word) ?? [];
    const start = before?.length ?? 0;
    return user === undefined || start + user.length >= end - 1 ? [] : [[index + start, index + end]];
  });
}

/** The end of the value that begins here: its closing quote, or else the end of its word or of its line. */
function valueAt(text: string, start: number, end: RegExp = /\s/): Span {
  const [quote] = /^(?:\\?["']|`|\$\$)/.exec(text.slice(start, start + 2)) ?? [];
  let at = start + (quote?.length ?? 0);
  if (quote === undefined) {
    while (at < text.length && !end.test(text[at])) at += 1;
    return [start, at];
  }
  for (; at < text.length && text[at] !== '\n'; at += 1) {
    // SQL doubles a quote within a string, and other languages escape it.
    if (text.startsWith(quote + quote, at) || (text[at] === '\\' && quote[0] !== '\\')) at += 1;
    else if (text.startsWith(quote, at)) break;
  }
  return [start + quote.length, Math.min(at, text.length)];
}

/** What follows the name of a secret: `=`, `:`, `=>`, the end of an XML tag, or a space. Quotes may close the name. */
const SEPARATOR =
  /^(?:\\?["'\]]{1,2}(?= ?[:=]))?(?:[ \t]{0,40}(?::?=>?|:(?!\/\/))[ \t]{0,40}|>|(?: is| was)?[ \t]{1,40})/;

/** An error goes on with such a word after a colon, as in `cannot read token: permission denied`. */
const PROSE = new RegExp(
  '^(?:(?:an?|the|no|not|failed|unable|cannot|could|error|unexpected|invalid|required|forbidden|unsupported|timed|context' +
    '|must|should|is|has|expired|AccessDenied|open|permission|access|connection|dial|rpc|secrets?|key|Get|Post|[45]\\d\\d):? |(?:YES|NO|true|false|null|<nil>)\\b|[{[]\\s)',
  'i',
);

/** These take their value after a space, as in the configuration of Valkey. */
const DIRECTIVE = /^(?:requirepass|masterauth|primaryauth|auth-pass|sentinel-pass|tls-key-file-pass|AUTH|Bearer)$/;

/** The value after the name of a secret, if the text assigns one there. */
function valueAfter(text: string, name: string, nameStart: number): Span | undefined {
  const nameEnd = nameStart + name.length;
  const [separator] = SEPARATOR.exec(text.slice(nameEnd, nameEnd + 90)) ?? [];
  if (separator === undefined) return undefined;
  const start = nameEnd + separator.length;
  const next = text.slice(start, start + 20);
  // Helm writes the place of an error as `<.Values.password>`.
  if (separator === '>')
    return text[nameStart - 1] === '<' && name[0] !== '.' ? valueAt(text, start, /[<\n]/) : undefined;
  const isQuoted = /^\\?["'`]/.test(next);
  const beginsLine = /(?:^|\n)[ \t]{0,40}$/.test(text.slice(Math.max(0, nameStart - 41), nameStart));
  if (/[:=]/.test(separator)) {
    // `volume "db-secret" : ...` is a sentence of the kubelet.
    if (!isQuoted && separator.includes(':') && (PROSE.test(next) || separator.startsWith('" '))) return undefined;
    return valueAt(text, start, beginsLine && separator.endsWith(' ') ? /\n/ : /\s/);
  }
  if (name.startsWith('-') || DIRECTIVE.test(name)) return next.startsWith('--') ? undefined : valueAt(text, start);
  // Kubernetes quotes the name of a Secret in this way, and a parser its unexpected token.
  if (/secret$|credentials?$/i.test(name) || text.endsWith('nexpected ', nameStart)) return undefined;
  if (isQuoted) return valueAt(text, start);
  // The next column of a table.
  if (separator.includes('\t')) return undefined;
  // In a sentence, only a word with a digit or a sign within it is taken for a secret.
  const span = valueAt(text, start);
  return /\d|[a-z][^a-z\s]{1,3}[a-z]/i.test(text.slice(...span)) && !/^[/(]/.test(next) ? span : undefined;
}

function namedValues(text: string): Span[] {
  const spans: Span[] = [];
  const names = /[\w.-]+/g;
  for (let match = names.exec(text); match !== null; match = names.exec(text)) {
    const [name] = match;
    const isSecret = DIRECTIVE.test(name) || (maySuggestSecret(name) && namesSecret(name));
    const span = isSecret ? valueAfter(text, name, match.index) : undefined;
    if (span === undefined) continue;
    spans.push(span);
    names.lastIndex = Math.max(names.lastIndex, span[1]);
  }
  return spans;
}

/** Each pattern ends where a secret begins. */
const BEFORE_SECRET = [
  /\bidentified\s{1,9}(?:(?:with|via)\s{1,9}\S{1,40}\s{1,9})?(?:by|as|using)\s{1,9}(?:password\s{0,9}\(?)?/gi,
  /\bpassword\s{0,9}(?:\(\s{0,9}|E(?=')|(?=\$\$)|for\s{1,9}\S{1,99}\s{0,9}=\s{0,9}(?!password))/gi,
  /\bauthorization\\?["']?[ \t]?[:=][ \t]?\[?(?:\\?["'])?(?:basic|bearer|token|apikey|negotiate) /gi,
  /\bauthorization\\?["']?[ \t]?[:=][ \t]?(?![ \t]|\[?\\?["']?(?:basic|bearer|token|apikey|negotiate) )/gi,
  /(?:\bValue|"[vV]alue\\?"): ?(?=\\?")/g,
  /\bunknown anchor (?=')/g,
  /\bpassword (?:is generated )?for (?:the )?[\w@.%'-]{1,99}(?: user)?(?: \([^)\n]{1,120}\))?:\s{1,9}/gi,
  /_pass(?:word)?, ?<<(?=")/g,
  /\b(?:add_user|change_password|authenticate_user) \S{1,99} /g,
  /['`]AUTH['`], with args beginning with: (?:['`][^'`\n]{1,99}['`],? (?=['`]))?/gi,
  /password%3D/gi,
  /\bauth-pass \S{1,99} /g,
  /\b(?:on|off|SETUSER \S{1,99}) >/gi,
  /(?<=\s)(?:-u|--user|--proxy-user)[ =]["']?[\w.-]{1,64}:/g,
];

/** Clients, and the short option by which each takes a password. */
const CLIENTS: readonly (readonly [program: RegExp, option: RegExp])[] = [
  [/\b(?:redis|valkey|keydb)-(?:cli|benchmark)\b/, /(?<=[\s"'[,])-a["']?[\s,]{1,40}/g],
  [/\b(?:mysql|mariadb|xtrabackup|mariabackup)/, /(?<=[\s"'[,])-p(?=\S)/g],
  [/\b(?:mongo|cqlsh|sshpass|rabbitmqadmin|login\b)/, /(?<=[\s"'[,])-p["']?[\s,]{1,40}/g],
  [/\b(?:sqlcmd|nodetool|ldap\w)/, /(?<=[\s"'[,])-(?:P|pw|w)["']?[\s,]{1,40}/g],
];

function valuesAfter(text: string, pattern: RegExp): Span[] {
  const spans: Span[] = [];
  for (const { 0: before, index } of text.matchAll(pattern)) {
    if (index >= (spans.at(-1)?.[1] ?? 0)) spans.push(valueAt(text, index + before.length));
  }
  return spans;
}

/** The last group of each pattern is a secret. */
const FORMS = [
  // JSON Web Tokens, and the tokens of GitHub, GitLab, Slack, Vault, npm, AWS and Google.
  /(?<![\w-])((?:eyJ[\w-]{8}|gh[opsur]_|github_pat_|glpat-|xox[abp]-|hvs\.|npm_|A[KS]IA|AIza)[\w.-]{16}[\w.-]*)/dg,
  /(?:hooks\.slack\.com\/services|\/api\/webhooks)\/([\w/-]+)/dg,
];

/** All between the two patterns is hidden. Without the second, all that follows is. */
const ENCLOSED: readonly (readonly [before: RegExp, after: RegExp])[] = [
  [/-----BEGIN [A-Z ]{0,20}PRIVATE KEY[A-Z ]{0,6}-----/g, /-----END/],
  // The API server and kustomize repeat whole objects, in JSON or as values of Go.
  [/"(?:[aA]rgs|[cC]ommand)\\?": ?\[|\b(?:Args|Command): ?\[\]string\{/g, /[\]}][,}]|\n/],
  // kustomize repeats a patch and the bytes of a line, and helm a value that is a template.
  [/with config: `/g, /`: /],
  [/\bline \[(?=\d)/g, /\]/],
  [/(?:tpl function execution for|cannot parse template) "/g, /": (?:template|parse)/],
  [/gotpl:\d{1,9}: function "/g, /"/],
  // The kubelet repeats the command of a hook or a probe. Its program stays.
  [/lifecycle hook \(\[[\w./-]+ /g, /\]\) for Container/],
  [/probe \w+: command "[\w./-]+ |timed out: "[\w./-]+ /g, /" timed out/],
];

function enclosedParts(text: string, before: RegExp, after: RegExp): Span[] {
  const spans: Span[] = [];
  for (const match of text.matchAll(before)) {
    if (match.index < (spans.at(-1)?.[1] ?? 0)) continue;
    const start = match.index + match[0].length;
    const length = text.slice(start).search(after);
    spans.push([start, length < 0 ? text.length : start + length]);
  }
  return spans;
}

/** The parts of a text that are marked as secrets. They can overlap. */
export function secretSpans(text: string): Span[] {
  const options = CLIENTS.filter(([program]) => program.test(text)).map(([, option]) => option);
  return [
    ...urlLogins(text),
    ...bareLogins(text),
    ...namedValues(text),
    ...[...BEFORE_SECRET, ...options].flatMap((pattern) => valuesAfter(text, pattern)),
    ...FORMS.flatMap((pattern) => lastGroups(text, pattern)),
    ...ENCLOSED.flatMap(([before, after]) => enclosedParts(text, before, after)),
  ].filter(([start, end]) => start < end && !PLACEHOLDER.test(text.slice(start, end)));
}

/** Masks those parts, and each value in the query of a URL that is not known to be harmless. */
export const maskText = (text: string): string =>
  maskSpans(text, [
    ...secretSpans(text),
    ...queryValues(text, (name, value) => maySuggestSecret(name) || !isHarmless(value)),
  ]);
