/** Where a container connects to, as far as its command and its variables show. */
import { activeCommands } from './script-commands';
import type { Container } from '../../manifest/api/types';
import type { ManifestObject, Service } from '../../manifest/objects';
import type { PodContext } from '../../subject/names/environment';
import { settingsOf } from '../../subject/settings';
import { linear } from '../../manifest/linear';
import { unique } from '../../manifest/grouped';
import { perObject } from '../../manifest/per-object';

/** A command line with an empty key, or the value of a variable. */
export interface Text {
  readonly key: string;
  readonly text: string;
}

export function textsFor(container: Container, place: PodContext): Text[] {
  const { command, variables } = settingsOf(container, place);
  return [{ key: '', text: command }, ...[...variables].map(([key, text = '']) => ({ key, text }))];
}

/** Programs that open a connection. A lookup of a name does not. */
const CLIENTS = [
  'nc',
  'ncat',
  'telnet',
  'curl',
  'wget',
  'kubectl',
  'git clone',
  'aws s3',
  'gsutil',
  'wait-for[\\w.-]{0,20}',
  'dockerize',
  'pg_isready',
  'psql',
  'pg_basebackup',
  'mysqladmin',
  'mariadb-admin',
  'redis-cli',
  'valkey-cli',
  'mongosh',
  'cqlsh',
  'etcdctl',
  'cockroach (?:init|sql)',
  'kafka-topics(?:\\.sh)?',
  'clickhouse-client',
  'sqlcmd',
  // These are also the names of users and folders.
  '(?:mysql|mariadb|mongo)(?= -)',
];
const CLIENT = new RegExp(`(?:^|[\\s(|/"'])(?:${CLIENTS.join('|')})\\s|/dev/tcp/`);

const HOLDS_HOST = /HOST|ADDR|SERVERS?$|BROKERS?$|ENDPOINTS?$|SEEDS?$|CONTACT_POINTS?$/i;

/** Programs that write the names of a Service into a certificate. */
const MAKES_CERTIFICATES = /certgen|openssl|cfssl|self-?sign/i;

export const runsClient = (texts: readonly Text[]): boolean =>
  texts.some(({ key, text }) => key === '' && CLIENT.test(text));

/** A host that a container names, with the port that is written for it. */
export interface Address {
  readonly host: string;
  readonly port?: number;
  /** The variable or file that has it. Empty for the command. */
  readonly key: string;
}

/** Lists of names that a program accepts or skips, and does not connect to. */
const NO_DESTINATION = /ALLOWED|TRUSTED|NO_PROXY|ORIGINS/i;

export function addressesUsed(texts: readonly Text[]): Address[] {
  if (texts.some(({ text }) => MAKES_CERTIFICATES.test(text))) return [];
  const used = inUse(texts).filter(({ key }) => !NO_DESTINATION.test(key));
  const byKey = Map.groupBy(used, ({ key }) => key);
  const portsOf = perObject((text: Text) => portsIn([text]));
  const commands = (byKey.get('') ?? []).filter((each) => !each.text.includes(':') && portsOf(each).length > 0);
  const byWord = Map.groupBy(
    commands.flatMap((command) =>
      unique(command.text.match(/[a-z][a-z\d.-]*/g) ?? []).map((word) => ({ word, command })),
    ),
    ({ word }) => word,
  );
  // `DB_PORT` belongs to `DB_HOST`, and `-p` to the host in the same command.
  const onlyPortOf = ({ key, host }: Address): number | undefined => {
    const ofPort = key.replace(/HOST(?:NAME)?$/, 'PORT');
    const named = key === '' ? byWord.get(host)?.map(({ command }) => command) : byKey.get(ofPort);
    const [ports = [], ...others] =
      key !== '' && ofPort === key ? [] : (named ?? []).map(portsOf).filter(({ length }) => length > 0);
    return ports.length === 1 && others.length === 0 ? ports[0] : undefined;
  };
  const known = new Map<string, number | undefined>();
  return used.flatMap(addressesIn).map((address) => {
    const id = `${address.key} ${address.host}`;
    if (address.port === undefined && !known.has(id)) known.set(id, onlyPortOf(address));
    return { ...address, port: address.port ?? known.get(id) };
  });
}

/** The Services whose names, or the names of their pods, are used as hosts. */
export function servicesUsed(
  texts: readonly Text[],
  services: readonly ManifestObject<Service>[],
): ManifestObject<Service>[] {
  const hosts = new Set(
    addressesUsed(texts).flatMap(({ host }) => {
      const [first, second = ''] = host.split('.');
      return /-\d+$/.test(first) ? [first, second] : [first];
    }),
  );
  return hosts.size === 0 ? [] : services.filter(({ name }) => hosts.has(name));
}

/** Without the text that a script only prints or stores. A script that does nothing else uses no variable either. */
function inUse(texts: readonly Text[]): readonly Text[] {
  const command = texts.find(({ key }) => key === '')?.text ?? '';
  if (command === '') return texts;
  const active = activeCommands(command).map((text) => ({ key: '', text }));
  return active.length === 0 ? [] : [...active, ...texts.filter(({ key }) => key !== '')];
}

/** After the scheme or user of a URL, after an option or key for a host, before a port, or with `.svc`. */
const HOST =
  /(?<=:\/\/|@|\/dev\/tcp\/|\s-h ?|host(?:name)?(?: ?[=:] ?|[ >])|\bcqlsh )[a-z][a-z\d.-]*|(?<![\w./-])[a-z][a-z\d.-]*(?=[: ]\d{2,5}(?![\w.-])|\.svc\b)(?:\.svc)?/g;
/** As .NET and ODBC write it: `Host=db;Port=5432`. */
const IN_CONNECTION_STRING = /(?<=(?:^|;) ?(?:Host|Server|Data Source)=(?:tcp:)?)[a-z][a-z\d.-]*(?=[;,]|$)/g;
const ANY_NAME = /(?<=^|[\s,]|:\/\/)[a-z][a-z\d.-]*/g;

export function addressesIn({ key, text }: Text): Address[] {
  // The scheme and the user of a URL are often named like a Service.
  const plain = text.replace(/["']/g, '').replace(linear(/[\w+]{1,30}:\/\/(?:[^\s/@]{0,200}@)?/g), '://');
  const matches = [
    ...plain.matchAll(HOST),
    ...plain.matchAll(IN_CONNECTION_STRING),
    ...(HOLDS_HOST.test(key) ? plain.matchAll(ANY_NAME) : []),
  ];
  return matches.flatMap(({ 0: host, index }) => {
    const rest = plain.slice(index + host.length, index + host.length + 30);
    // A variable or a pattern completes the name.
    if (/^[\w${%*]/.test(rest) && !host.endsWith('.')) return [];
    const port = /^(?::|<\/host>\s*<port>)(\d{2,5})\b/.exec(rest)?.[1];
    return { host: host.replace(/\.$/, ''), key, port: port === undefined ? undefined : Number(port) };
  });
}

/** The ports that are written beside a host or after an option. */
export const portsIn = (texts: readonly Text[]): number[] =>
  texts
    .flatMap(({ key, text }) =>
      /PORT$/i.test(key)
        ? (text.match(/^\d+$/) ?? [])
        : (text.match(/(?<=[a-z\d]:|\s-p ?|port[= ]|\bnc (?:-\w+ ){0,3}[a-z]\S{0,200} )\d{2,5}\b/g) ?? []),
    )
    .map(Number);
