import { CERTIFICATES_VOLUME } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { Client } from '../../model/contract/client';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { OFFERED_CA } from '../../model/names';
import { explain } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

const [VOLUME, AUTHORITY] = ['Certificates', 'CertificateAuthority'];
const CA_FILE = 'ca.crt';

const createVolume = (
  workload: StatefulWorkload,
  id: string,
  tls: kplus.ISecret,
  items?: { [key: string]: kplus.PathMapping },
): kplus.Volume => kplus.Volume.fromSecret(workload, id, tls, { name: CERTIFICATES_VOLUME, defaultMode: 0o440, items });

const certificatesVolume = ({ node }: StatefulWorkload): kplus.Volume | undefined =>
  node.tryFindChild(VOLUME) as kplus.Volume | undefined;

/** Makes the volume, before an engine asks for it. @param keys for each file, the key of the Secret */
export function renameCertificates(
  workload: StatefulWorkload,
  { tls }: DatabaseRequest,
  keys: { [file: string]: string },
): void {
  const items = Object.fromEntries(Object.entries(keys).map(([path, key]) => [key, { path }]));
  if (tls) createVolume(workload, VOLUME, tls, items);
}

/** Reloader restarts the pods when this Secret changes: https://github.com/stakater/Reloader */
export const RELOAD_ANNOTATION = 'secret.reloader.stakater.com/reload';

/**
 * The volume with the certificate of the servers, if there is one. Some servers refuse a key that everybody may read,
 * so only root and, with `fsGroup`, the group of the servers may.
 */
export function certificates(workload: StatefulWorkload, { tls }: DatabaseRequest, path: string): kplus.VolumeMount[] {
  if (!tls) return [];
  const volume = certificatesVolume(workload) ?? createVolume(workload, VOLUME, tls);
  return [{ path, volume, readOnly: true }];
}

/** The same volume with only `ca.crt`, for a client of the servers. With their key, it could pose as one of them. */
export function authority(workload: StatefulWorkload, request: DatabaseRequest, path: string): kplus.VolumeMount[] {
  return certificates(workload, request, path).map((mount) => {
    const present = workload.node.tryFindChild(AUTHORITY) as kplus.Volume | undefined;
    const renamed = mount.volume._toKube().secret!.items?.find((item) => item.path === CA_FILE)?.key;
    const key = request.generatedCertificate ? OFFERED_CA : (renamed ?? CA_FILE);
    return {
      ...mount,
      volume: present ?? createVolume(workload, AUTHORITY, request.tls!, { [key]: { path: CA_FILE } }),
    };
  });
}

/** The paths of an issued client certificate, which is beside its CA. Empty without TLS. */
export function clientFiles(client: Client): { certificate?: string; key?: string; keystore?: string } {
  const folder = client.authority?.slice(0, -CA_FILE.length);
  return folder ? { certificate: `${folder}tls.crt`, key: `${folder}tls.key`, keystore: `${folder}keystore.pem` } : {};
}

/** Mounts the certificate of the servers, if there is one. */
export function mountCertificates(
  container: kplus.Container,
  workload: StatefulWorkload,
  request: DatabaseRequest,
  path: string,
): void {
  for (const mount of certificates(workload, request, path)) {
    container.mount(mount.path, mount.volume, { readOnly: mount.readOnly });
  }
}

/** It waits until synthesis, because `addCertificate` may still create the servers anew. */
export function refuseWithoutCertificate(workload: StatefulWorkload, wrong: string, why: string, otherwise = ''): void {
  const name = `tlsSecretName: '${workload.name}-certificate'`;
  const instead = `Call addCertificate() directly after new StatefulDatabase, or write ${name} for a Secret of your own`;
  workload.node.addValidation({ validate: () => [explain(wrong, why, instead + otherwise)] });
}
