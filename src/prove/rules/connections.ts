/** Where a container connects to, as far as its command and its variables show. */
import { activeCommands } from './script-commands';
import type { Container } from '../../manifest/api/types';
import type { ManifestObject, Service } from '../../manifest/objects';
import type { SetContext } from '../../subject/names/environment';
import { settingsOf } from '../../subject/settings';

/** A command line with an empty key, or the value of a variable. */
export interface Text {
  readonly key: string;
  readonly text: string;
}

export function textsFor(container: Container, place: SetContext): Text[] {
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

export function hostsUsed(texts: readonly Text[]): string[] {
  return texts.some(({ text }) => MAKES_CERTIFICATES.test(text)) ? [] : inUse(texts).flatMap(hostsIn);
}

/** The Services whose names, or those of their pods, are used as hosts. */
export function servicesUsed(
  texts: readonly Text[],
  services: readonly ManifestObject<Service>[],
): ManifestObject<Service>[] {
  const hosts = new Set(
    hostsUsed(texts).flatMap((host) => {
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

/** After the scheme or user of a URL or an option for a host, or before a port. */
const HOST =
  /(?<=:\/\/|@|\/dev\/tcp\/|\s-h ?|host[= ]|\bcqlsh )[a-z][a-z\d.-]*|(?<![\w./-])[a-z][a-z\d.-]*(?=[: ]\d{2,5}\b)/g;

const hostsIn = ({ key, text }: Text): string[] => [
  ...(text.replace(/["']/g, '').match(HOST) ?? []),
  ...(HOLDS_HOST.test(key) ? text.split(/[\s,:]/) : []),
];

/** The ports that are written beside a host or after an option. */
export const portsIn = (texts: readonly Text[]): number[] =>
  texts
    .flatMap(({ key, text }) =>
      /PORT$/i.test(key)
        ? (text.match(/^\d+$/) ?? [])
        : (text.match(/(?<=[a-z\d]:|\s-p ?|port[= ]|\bnc (?:-\w+ ){0,3}[a-z]\S{0,200} )\d{2,5}\b/g) ?? []),
    )
    .map(Number);
