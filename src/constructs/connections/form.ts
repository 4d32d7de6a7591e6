/** The form in which an application takes its settings: its own names, its own URL, and its own words for TLS. */
import { IConstruct } from 'constructs';
import { Client, ClientSettings, UrlParts } from '../model/contract/client';
import {
  ApplicationOptions,
  ConditionalSettings,
  ConnectOptions,
  Driver,
  UrlOptions,
} from '../model/options/connect-options';
import { encodeSeparators } from '../toolkit/logins/variables';
import { VARIABLE_NAME } from '../pod-parts/client-containers';
import { refuse, warn } from '../validation/refuse';

/** An empty form stands for the variables of the engine. */
export type Form = ApplicationOptions & Pick<ConnectOptions, 'url' | 'variables' | 'driver'>;

type Texts = { readonly [name: string]: string };

export const CA_FILE = '{caFile}';
/** RFC 3986, with the colons of JDBC and R2DBC, and the underscores of SQLAlchemy. */
const SCHEME = /^[a-z][\w+.-]*(:[a-z][\w+.-]*)*$/i;

export const isForNode = ({ driver }: Form): boolean => driver === Driver.NODE || driver === Driver.PRISMA;

const conditionalOf = (form: Form, { authority }: Client): ConditionalSettings =>
  (authority === undefined ? form.withoutTls : form.withTls) ?? {};

/** Without a certificate, the entries that name its CA are left out. */
function withCaFile(texts: Texts, { authority }: Client): [name: string, value: string][] {
  return Object.entries(texts)
    .filter(([, value]) => authority !== undefined || !value.includes(CA_FILE))
    .map(([name, value]) => [name, value.split(CA_FILE).join(authority)]);
}

/** The variables of `withTls` or `withoutTls`. */
export const conditionalVariables = (form: Form, client: Client): Texts =>
  Object.fromEntries(withCaFile(conditionalOf(form, client).env ?? {}, client));

export function withOwnUrl(settings: ClientSettings, form: Form, client: Client): ClientSettings {
  const { url } = settings;
  if (!url) return settings;
  const { urlScheme: scheme = form.urlScheme ?? url.scheme, urlParameters } = conditionalOf(form, client);
  const own = withCaFile({ ...form.urlParameters, ...urlParameters }, client);
  const parameters = {
    ...url.parameters,
    ...Object.fromEntries(own.map(([name, value]) => [name, value || undefined])),
  };
  return { ...settings, url: { ...url, scheme, parameters, isVerbatim: isForMariadbJdbc({ scheme, parameters }) } };
}

/** The scheme chooses the driver, whatever the engine is. */
const isForMariadbJdbc = ({ scheme, parameters }: UrlParts): boolean =>
  /^jdbc:(.+:)?mariadb/.test(scheme) || (scheme.startsWith('jdbc:mysql') && Boolean(parameters?.permitMysqlScheme));

function checkVerbatimValues(where: IConstruct, url: UrlParts): void {
  if (!isForMariadbJdbc(url)) return;
  for (const [name, value = ''] of Object.entries(url.parameters ?? {})) {
    if (encodeSeparators(value) === value) continue;
    warn(
      where,
      `urlParameters has '${name}' with an ampersand, a tab or a line end`,
      "the URL has that character percent-encoded, and MariaDB's JDBC driver does not decode it",
      "Write the value without that character, or set it in the application's own connection properties",
    );
  }
}

/** Also checks the settings that do not apply yet, so that a new certificate brings no error. */
export function requireForm(where: IConstruct, form: Form, { sslMode, url: parts }: ClientSettings): void {
  const { url, variables = {}, withTls = {}, withoutTls = {} } = form;
  if (variables.sslMode !== undefined && sslMode === undefined) {
    const instead = 'Write tls for true or false. For other words, connect with withTls and withoutTls';
    refuse(where, `sslMode is '${variables.sslMode}'`, 'only PostgreSQL has that setting', instead);
  }
  for (const options of [form, withTls, withoutTls]) requireUrlOptions(where, options, url);
  for (const { urlScheme = form.urlScheme ?? parts?.scheme ?? '', urlParameters } of [withTls, withoutTls]) {
    checkVerbatimValues(where, { scheme: urlScheme, parameters: { ...form.urlParameters, ...urlParameters } });
  }
  const taken = [...Object.values(variables), url, url && `${url}_PASSWORD`];
  for (const { env = {} } of [withTls, withoutTls]) {
    requireTexts(where, 'env', env);
    const wrong = Object.keys(env).find((name) => !VARIABLE_NAME.test(name) || taken.includes(name));
    if (wrong === undefined) continue;
    const instead = 'Write a name of letters, digits and underscores that neither url nor variables has';
    refuse(where, `env has '${wrong}'`, 'it is the name of a further variable', instead);
  }
}

function requireUrlOptions(where: IConstruct, { urlScheme, urlParameters }: UrlOptions, url: string | undefined): void {
  if (url === undefined && (urlScheme ?? urlParameters) !== undefined) {
    const wrong = `there is ${urlScheme === undefined ? 'urlParameters' : 'urlScheme'}, and no url`;
    refuse(where, wrong, 'it would have no effect', "Name the variable for the URL: url: 'DATABASE_URL'");
  }
  if (urlScheme !== undefined && !SCHEME.test(urlScheme)) {
    const instead = "Write only the part before ://, such as 'postgres'";
    refuse(where, `urlScheme is '${urlScheme}'`, 'no URL begins like that', instead);
  }
  requireTexts(where, 'urlParameters', urlParameters ?? {});
}

function requireTexts(where: IConstruct, option: string, texts: Texts): void {
  for (const [name, value] of Object.entries(texts)) {
    if (name !== '' && typeof value === 'string') continue;
    refuse(where, `${option} has '${name}'`, 'each entry needs a name and a string', "Write one such as ssl: 'true'");
  }
}
