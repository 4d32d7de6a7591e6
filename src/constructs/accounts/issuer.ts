/** The parts of the accounts Deployment that issue the certificate of the servers, with issue-certificate.sh. */
import { Construct } from 'constructs';
import { HELPERS } from '../../images/helpers';
import * as kplus from '../kplus';
import { issuedAuthorityName, issuedCertificateName } from '../model/names';
import { AccountsOptions } from '../model/options/accounts-options';
import { script } from '../scripts/script';

const COPY = '/openssl';
/** issue-certificate.sh has it, too. */
const KEYS = '/keys';
const YEAR_SECONDS = 365 * 24 * 3600;

export interface Issuer {
  /** The init container that copies OpenSSL. */
  readonly copier: kplus.ContainerProps;
  /** The mounts and variables of the container that writes the Secrets. */
  readonly mounts: readonly kplus.VolumeMount[];
  readonly variables: { readonly [name: string]: string };
  readonly secretNames: readonly string[];
  /** Makes the certificate optional in a volume, because the pod has to start before it can write that Secret. */
  readonly unawaited: (volume: kplus.k8s.Volume) => kplus.k8s.Volume;
}

function withOptional(volume: kplus.k8s.Volume, name: string): kplus.k8s.Volume {
  const { secret, projected } = volume;
  if (secret?.secretName === name) return { ...volume, secret: { ...secret, optional: true } };
  if (!Array.isArray(projected?.sources)) return volume;
  const sources = projected.sources.map((each) =>
    each.secret?.name === name ? { secret: { ...each.secret, optional: true } } : each,
  );
  return { ...volume, projected: { ...projected, sources } };
}

export function createIssuer(scope: Construct, set: string, options: AccountsOptions = {}): Issuer {
  const copy = { path: COPY, volume: kplus.Volume.fromEmptyDir(scope, 'Openssl', 'openssl') };
  const keys = kplus.Volume.fromEmptyDir(scope, 'Keys', 'keys', { medium: kplus.EmptyDirMedium.MEMORY });
  const [certificate, authority] = [issuedCertificateName(set), issuedAuthorityName(set)];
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
      CERTIFICATE_SECONDS: String(YEAR_SECONDS),
      COMMON_NAME: set,
      OPENSSL: `${COPY}/bin/openssl`,
    },
    secretNames: [certificate, authority],
    unawaited: (volume) => withOptional(volume, certificate),
  };
}
