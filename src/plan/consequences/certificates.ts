/** `tlsSecretName` of a StatefulDatabase is added or removed. Its servers then encrypt all connections, or none. */
import { lastingSettings } from './lasting-settings';
import { detail, listed, podOf, ruleFor } from './rule';
import { kubectl } from '../../advice/kubectl';
import { CERTIFICATES_VOLUME } from '../../manifest/annotations';
import { list } from '../../manifest/values';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../own-database';
import { recipe } from '../recipes/steps';
import { ordinalsOf } from '../run';

const hasCertificate = ({ manifest: { raw } }: Subject): boolean =>
  list(podOf(raw), 'volumes').some(({ name }) => name === CERTIFICATES_VOLUME);

export const certificates = ruleFor(['updated'], (change) => {
  const { name, old, new: wanted } = change;
  if (ownEngineOf(wanted) === undefined || hasCertificate(old) === hasCertificate(wanted)) return undefined;
  // The settings of some engines show the same, and have a way of their own.
  if (Math.min(old.replicas, wanted.replicas) < 2 || lastingSettings(change)?.fails) return undefined;
  const pods = ordinalsOf(old).map((ordinal) => `${name}-${ordinal}`);
  return {
    rule: 'certificates',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('members', 'servers with a certificate and servers without one refuse each other, so the rollout stops'),
      recipe('instead', [{ words: 'merge, and wait until it is applied' }, {
        words: `delete ${listed(pods)} at once (the database stops until the new pods are ready)`,
        commands: [kubectl(wanted, `delete pod ${pods.join(' ')}`)],
      }]),
    ],
  };
});
