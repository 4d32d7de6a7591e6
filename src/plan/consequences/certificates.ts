/** `tlsSecretName` of a StatefulDatabase is added or removed. Its servers then encrypt all connections, or none. */
import { lastingSettings } from './lasting-settings';
import { allAtOnce } from './own-members';
import { detail, ruleFor } from './rule';
import { ROLLING_CERTIFICATES_ANNOTATION } from '../../manifest/annotations';
import { hasCertificate, stated, switchesCertificates } from '../own-database';
import type { Consequence } from '../report';

const UNTIL_THE_PRIMARY: Consequence = {
  rule: 'certificates',
  headline: 'CHANGES',
  fails: false,
  details: [
    detail('members', 'the primary gets its certificate last: until then, standbys that have one fall behind'),
    detail('clients', 'those that demand encryption connect from then on, and those without it no longer do'),
  ],
};

const FOR_CLIENTS: Consequence = {
  ...UNTIL_THE_PRIMARY,
  details: [detail('clients', 'once the primary has its certificate, only those with encryption can connect')],
};

export const certificates = ruleFor(['updated'], (change) => {
  const { old, new: wanted } = change;
  if (!switchesCertificates(change)) return undefined;
  // etcd keeps the scheme of its peers in its data, so a restart of all pods is not enough there.
  if (Math.min(old.replicas, wanted.replicas) < 2 || lastingSettings(change)?.fails) return undefined;
  const [[rolled], [rolls]] = stated(change, ROLLING_CERTIFICATES_ANNOTATION);
  if (rolls !== undefined && !hasCertificate(wanted)) return undefined;
  if (rolled === 'streaming' && rolls === 'streaming') return FOR_CLIENTS;
  if (rolls === 'true') return UNTIL_THE_PRIMARY;
  return {
    rule: 'certificates',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('members', 'servers with and without a certificate refuse each other: the rollout stops, or splits them'),
      allAtOnce(change),
    ],
  };
});
