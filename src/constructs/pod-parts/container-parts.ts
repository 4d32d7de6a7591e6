/** The variables, resources, security context and helper images that many containers share. */
import { Size } from 'cdk8s';
import * as kplus from '../kplus';

/** Environment variables with literal values. */
export function values(texts: { [name: string]: string }): { [name: string]: kplus.EnvValue } {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, kplus.EnvValue.fromValue(text)]));
}

/**
 * Escapes a user's text for a command, an argument or the value of a variable, in which the kubelet expands `$(NAME)`
 * and turns `$$` into `$` (third_party/forked/golang/expansion). Any other `$` stays, so that no pod restarts for it.
 */
export function literal(text: string): string {
  return text.replace(/\$(?=[$(])/g, '$$$$');
}

/**
 * Databases need no privileges, so their containers meet the strictest Pod Security Standard, for namespaces that
 * enforce it: https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted
 */
export const UNPRIVILEGED: kplus.ContainerSecurityContextProps = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: [kplus.Capability.ALL] },
  seccompProfile: { type: kplus.SeccompProfileType.RUNTIME_DEFAULT },
};

export const NOBODY = 65534;

/** The restricted Pod Security Standard, for a rendered container that writes only to volumes. */
export const RESTRICTED = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  readOnlyRootFilesystem: true,
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
};

/** For helpers beside the server, such as exporters and proxies. */
export const SMALL: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(10) },
  memory: { request: Size.mebibytes(64), limit: Size.mebibytes(256) },
};
