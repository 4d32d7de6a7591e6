/** The limits and the environment that the downloads with helm, git and kustomize share. */
import type { Login } from './credentials';
import type { Content } from './source';
import type { Programs } from '../render/program';
import type { ProgramFailure } from '../render/run-program';

/** The unpacked size of a source. The largest public charts have 7 MiB. */
export const MAX_BYTES = 64 * 1024 * 1024;
export const BOUNDS = { seconds: 120, bytes: MAX_BYTES };
export const TOO_LARGE: ProgramFailure = { cause: 'too large', reason: `it has more than ${MAX_BYTES} bytes` };

export interface DownloadContext {
  /** The normalized URL of the source. */
  readonly address: string;
  /** An empty folder, which is also the home of the programs. */
  readonly folder: string;
  readonly programs: Programs;
  readonly logins: readonly Login[];
  /** The indexes of chart repositories that this run has loaded, by their addresses. */
  readonly indexes: Map<string, string | ProgramFailure>;
}

export interface DownloadFailure extends ProgramFailure {
  /** Present if the source has led to another server, and that has failed. */
  readonly address?: string;
}

export type Downloaded = (Content & { readonly reason?: undefined }) | DownloadFailure;

/** The variables for proxies and for certificate authorities. */
const NETWORK_VARIABLES = /^(?:(?:https?|no|all)_proxy|SSL_CERT_(?:FILE|DIR)|GIT_SSL_CAINFO)$/i;

/** With another home, a program finds none of the user's settings and logins. */
export function networkEnvironment(home: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => NETWORK_VARIABLES.test(name));
  return { ...Object.fromEntries(inherited), HOME: home, TMPDIR: home };
}
