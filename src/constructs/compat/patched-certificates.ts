import { ApiObject } from 'cdk8s';
import { CERTIFICATES_VOLUME } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { editRendered } from '../render/phases';
import { containersOf, containersOfConstruct, requirePod } from '../render/workloads';
import { certificatesVolume } from '../toolkit/tls/certificates';
import { StatefulWorkload } from '../workload/stateful-workload';

/** Gives all files back to a pod with `authority` if a patch has added a sidecar with that volume, or a client key. */
export function keepCertificatesForPatches(workload: StatefulWorkload, owner: kplus.AbstractPod): void {
  const object = ApiObject.of(owner);
  editRendered(object, 'repair', (json) => {
    const whole = certificatesVolume(workload);
    const pod = requirePod(object, json);
    const own = containersOfConstruct(owner).map(({ name }) => name);
    const sidecars = containersOf(pod).filter(({ name }) => !own.includes(name));
    const isShared = sidecars.some(({ volumeMounts }) =>
      volumeMounts?.some(({ name }) => name === CERTIFICATES_VOLUME),
    );
    const namesKey = containersOf(pod).some(({ env }) => env?.some(({ value }) => `${value}`.endsWith('/tls.key')));
    const secret = pod.spec.volumes?.find(({ name }) => name === CERTIFICATES_VOLUME)?.secret;
    if (whole && (isShared || namesKey) && secret) Object.assign(secret, { items: whole._toKube().secret!.items });
  });
}
