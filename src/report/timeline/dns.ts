import type { DnsAnswer } from '../../prove/timeline';

/** The addresses as a resolver prints them: NXDOMAIN stands for a name that does not exist. */
export const addressWords = ({ addresses }: DnsAnswer): string =>
  addresses.length === 0 ? 'NXDOMAIN' : addresses.join(', ');

/** `web-0.nginx` for `web-0.nginx.default.svc.cluster.local`: pods of the same namespace may write it so. */
const shortName = (name: string): string => name.replace(/\.[^.]+\.svc\.cluster\.local$/, '');

/** An answer as `name: addresses`. */
export const dnsWords = (answer: DnsAnswer): string => `${shortName(answer.name)}: ${addressWords(answer)}`;
