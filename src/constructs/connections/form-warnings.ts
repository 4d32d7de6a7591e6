/** Warns of a form that leaves out what the servers demand. The application may get that elsewhere, so nothing is refused. */
import { IConstruct } from 'constructs';
import { CA_FILE, Form, isForNode } from './form';
import { Client, ClientSettings, UrlParts } from '../model/contract/client';
import { warn } from '../validation/refuse';

const OR_NOTHING = 'If it needs nothing more, write withTls: {}';
/** The schemes that alone tell a driver to encrypt. */
const TLS_SCHEME = /^(rediss|amqps|https|tls)\b/;

/** @param settings the settings of the engine, before the form has changed them */
export function warnOfForm(where: IConstruct, form: Form, { authority }: Client, settings: ClientSettings): void {
  warnOfMissingUser(where, form, settings);
  if (authority === undefined || form.withTls) return;
  if (form.url === undefined) warnOfVariables(where, form, settings);
  else warnOfUrl(where, form, authority, settings.url!);
}

function warnOfMissingUser(where: IConstruct, { url, variables }: Form, { defaultUser }: ClientSettings): void {
  if (defaultUser === undefined || variables?.password === undefined || (url ?? variables.user) !== undefined) return;
  warn(
    where,
    'variables has password, and no user',
    `the application logs in as '${defaultUser}', which has another password, and gets WRONGPASS`,
    "Name the variable for the user, too, or write url: 'REDIS_URL'",
  );
}

function warnOfVariables(where: IConstruct, { variables }: Form, { host, sslMode }: ClientSettings): void {
  if (!variables || (variables.tls ?? variables.sslMode ?? variables.caFile) !== undefined) return;
  const names = sslMode === undefined ? 'tls or caFile' : 'sslMode, tls or caFile';
  warn(
    where,
    `${host} demands TLS, and variables names no setting for it`,
    'an application with a setting of its own is refused, or does not verify the servers',
    `Add ${names} to variables, or write its own words in withTls: { env }. ${OR_NOTHING}`,
  );
}

function warnOfUrl(where: IConstruct, form: Form, authority: string, url: UrlParts): void {
  const { urlScheme = url.scheme, urlParameters, variables } = form;
  if (TLS_SCHEME.test(url.scheme) && !TLS_SCHEME.test(urlScheme)) {
    warn(
      where,
      `the servers demand TLS, and urlScheme replaces '${url.scheme}' with '${urlScheme}'`,
      'the application may not encrypt, and is refused then',
      'Write its scheme for TLS in withTls: { urlScheme }',
    );
  }
  const values = Object.values({ ...url.parameters, ...urlParameters });
  const hasCa = values.some((value) => value === authority || value?.includes(CA_FILE));
  if (hasCa || isForNode(form) || variables?.caFile !== undefined) return;
  const instead = url.toVerify
    ? `Write withTls: { urlParameters: { ${url.toVerify} } }`
    : `Name its driver, or pass '${CA_FILE}' in the urlParameters or env of withTls`;
  warn(
    where,
    `the servers have a certificate, and ${form.url} does not name its CA`,
    'the application either refuses the servers, or does not verify them',
    `${instead}. ${OR_NOTHING}`,
  );
}
