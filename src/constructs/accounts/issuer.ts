/** The parts of the accounts Deployment that issue the certificate of the servers, with issue-certificate.sh. */
import { Construct } from 'constructs';
import { HELPERS } from '../../images/helpers';
import { ISSUANCE_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { Issuance } from '../model/contract/issuance';
import { issuedAuthorityName, issuedCertificateName, issuedClientName, POOLER } from '../model/names';
import { AccountsOptions } from '../model/options/accounts-options';
import { script } from '../scripts/script';
import { RELOAD_ANNOTATION } from '../toolkit/tls/certificates';
import { Right } from '../workload/api-access';
import { StatefulWorkload } from '../workload/stateful-workload';

const COPY = '/openssl';
/** issue-certificate.sh has it, too. */
const KEYS = '/keys';
const YEAR_SECONDS = 365 * 24 * 3600;
/** For servers that load a renewal only when they start. They then have three years in which to restart. */
const RESTARTED_SECONDS = 10 * YEAR_SECONDS;

export interface Issuer {
  /** The init container that copies OpenSSL. */
  readonly copier: kplus.ContainerProps;
  /** The mounts and variables of the container that writes the Secrets. */
  readonly mounts: readonly kplus.VolumeMount[];
  readonly variables: { readonly [name: string]: string };
  readonly secretNames: readonly string[];
  /** The rights that offered-ca.sh needs. */
  readonly rights: (hasPooler: boolean) => Right[];
}

export function createIssuer(
  scope: Construct,
  workload: StatefulWorkload,
  issuance: Issuance,
  options: AccountsOptions = {},
): Issuer {
  const set = workload.name;
  annotate(workload, issuance);
  const copy = { path: COPY, volume: kplus.Volume.fromEmptyDir(scope, 'Openssl', 'openssl') };
  const keys = kplus.Volume.fromEmptyDir(scope, 'Keys', 'keys', { medium: kplus.EmptyDirMedium.MEMORY });
  const [certificate, authority] = [issuedCertificateName(set), issuedAuthorityName(set)];
  const client = issuance.hasClientCertificate && issuedClientName(set);
  const needsRestart = workload.metadata.toJson().annotations?.[RELOAD_ANNOTATION] !== undefined;
  return {
    copier: {
      name: 'copy-openssl',
      image: options.opensslImage ?? HELPERS.haproxy.image,
      command: ['sh', '-c', script('shared/copy-openssl.sh', { copy_folder: COPY })],
      volumeMounts: [copy],
    },
    mounts: [
      { ...copy, readOnly: true },
      { path: KEYS, volume: keys },
    ],
    variables: {
      CERTIFICATE_SECRET: certificate,
      CA_SECRET: authority,
      CERTIFICATE_SECONDS: String(needsRestart ? RESTARTED_SECONDS : YEAR_SECONDS),
      COMMON_NAME: set,
      OPENSSL: `${COPY}/bin/openssl`,
      ...(client && { CLIENT_SECRET: client }),
      ...(issuance.needsFullStop && { NEEDS_FULL_STOP: 'yes' }),
    },
    secretNames: [certificate, authority, ...(client ? [client] : [])],
    rights: (hasPooler) => [
      mayGet('statefulsets', set),
      ...(hasPooler ? [mayGet('deployments', `${set}-${POOLER}`)] : []),
    ],
  };
}

const mayGet = (resource: string, name: string): Right => ({
  apiGroups: ['apps'],
  resources: [resource],
  resourceNames: [name],
  verbs: ['get'],
});

function annotate({ metadata }: StatefulWorkload, { isOptional, needsFullStop }: Issuance): void {
  const words = [...(isOptional ? ['optional'] : []), ...(needsFullStop ? ['full-stop'] : [])];
  if (words.length > 0) metadata.addAnnotation(ISSUANCE_ANNOTATION, words.join('\n'));
}
