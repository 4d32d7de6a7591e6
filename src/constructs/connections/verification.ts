/** Whether a connection uses the TLS that its servers only offer. It does if its settings can make the driver verify them. */
import { Form, isForNode } from './form';
import { ClientSettings } from '../model/contract/client';

const ABOUT_TLS = /ssl|tls/i;

/** A scheme or a parameter of the program could undo those of the engine, or belong to another driver. */
function keepsUrl({ urlScheme, urlParameters = {} }: Form, plain: ClientSettings, secure: ClientSettings): boolean {
  const fitsScheme = urlScheme === undefined || (plain.url!.scheme === secure.url!.scheme && !urlScheme.includes(':'));
  return fitsScheme && !Object.keys(urlParameters).some((name) => ABOUT_TLS.test(name));
}

/** The settings are those of the engine without the CA, and with it. */
export function verifiesServers(form: Form, plain: ClientSettings, secure: ClientSettings): boolean {
  const { url, variables, tls = true, withTls } = form;
  const { verifiedBy = [] } = secure;
  if (!tls || secure.hasNoTls) return false;
  if (withTls !== undefined || variables?.caFile !== undefined) return true;
  if (url === undefined && variables === undefined) return verifiedBy.includes('variables');
  const namesTls = variables?.sslMode !== undefined || (variables?.tls !== undefined && isForNode(form));
  if (url === undefined) return namesTls;
  const namesAddress = (variables?.host ?? variables?.port ?? variables?.address) !== undefined;
  return (namesTls || !namesAddress) && verifiedBy.includes('url') && keepsUrl(form, plain, secure);
}
