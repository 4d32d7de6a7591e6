import { ApiObject } from 'cdk8s';
import { CERTIFICATES_VOLUME } from '../../../manifest/annotations';
import { containersOf, requirePod } from '../../connections/workloads';
import { Defaults, hasDefaults } from '../../database/defaults';
import * as kplus from '../../kplus';
import { editRendered } from '../../overrides';
import { explain, refuse } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { DatabaseRequest } from '../database-request';

const [VOLUME, AUTHORITY] = ['Certificates', 'CertificateAuthority'];
const CA_FILE = 'ca.crt';

const createVolume = (
  workload: StatefulWorkload,
  id: string,
  tls: kplus.ISecret,
  items?: { [key: string]: kplus.PathMapping },
): kplus.Volume => kplus.Volume.fromSecret(workload, id, tls, { name: CERTIFICATES_VOLUME, defaultMode: 0o440, items });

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
  const volume =
    (workload.node.tryFindChild(VOLUME) as kplus.Volume | undefined) ?? createVolume(workload, VOLUME, tls);
  return [{ path, volume, readOnly: true }];
}

/** The same volume with only `ca.crt`, for a client of the servers. With their key, it could pose as one of them. */
export function authority(workload: StatefulWorkload, request: DatabaseRequest, path: string): kplus.VolumeMount[] {
  return certificates(workload, request, path).map((mount) => {
    const present = workload.node.tryFindChild(AUTHORITY) as kplus.Volume | undefined;
    const key = mount.volume._toKube().secret!.items?.find((item) => item.path === CA_FILE)?.key ?? CA_FILE;
    return {
      ...mount,
      volume: present ?? createVolume(workload, AUTHORITY, request.tls!, { [key]: { path: CA_FILE } }),
    };
  });
}

/** Gives all files back to a pod with `authority` if a patch has added a sidecar with that volume, or a client key. */
export function keepCertificatesForPatches(workload: StatefulWorkload, owner: kplus.AbstractPod): void {
  const object = ApiObject.of(owner);
  editRendered(object, (json) => {
    const whole = workload.node.tryFindChild(VOLUME) as kplus.Volume | undefined;
    const pod = requirePod(object, json);
    const own = [...owner.initContainers, ...owner.containers].map(({ name }) => name);
    const sidecars = containersOf(pod).filter(({ name }) => !own.includes(name));
    const isShared = sidecars.some(({ volumeMounts }) =>
      volumeMounts?.some(({ name }) => name === CERTIFICATES_VOLUME),
    );
    const namesKey = containersOf(pod).some(({ env }) => env?.some(({ value }) => `${value}`.endsWith('/tls.key')));
    const secret = pod.spec.volumes?.find(({ name }) => name === CERTIFICATES_VOLUME)?.secret;
    if (whole && (isShared || namesKey) && secret) Object.assign(secret, { items: whole._toKube().secret!.items });
  });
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

/** From `Defaults.V1_4` on, it waits until synthesis, because `addCertificate` may still create the servers anew. */
export function refuseWithoutCertificate(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  wrong: string,
  why: string,
  otherwise = '',
): void {
  const name = `tlsSecretName: '${workload.name}-certificate'`;
  if (!hasDefaults(request, Defaults.V1_4)) {
    refuse(workload, wrong, why, `Write ${name}, and fill that Secret with addCertificate(), or by hand${otherwise}`);
  }
  const instead = `Call addCertificate() directly after new StatefulDatabase, or write ${name} for a Secret of your own`;
  workload.node.addValidation({ validate: () => [explain(wrong, why, instead + otherwise)] });
}
