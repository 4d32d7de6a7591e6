/** `tlsSecretName` of a StatefulDatabase is added or removed. Its servers then encrypt all connections or none, or have another CA. */
import { switchesKafkaPasswords } from './kafka-passwords';
import { addsServers, stepsWithoutMixing } from './own-members';
import {
  databaseFacts,
  type Edit,
  getsIssuedCertificate,
  switchesCertificates,
  switchesIssuer,
} from '../../changes/own-database';
import { mixesRevisions } from '../../changes/set-change';
import type { Consequence } from '../../report';
import { breaks, detail } from '../details';
import { ruleFor } from '../rule';
import { lastingSettings } from '../servers/lasting-settings';
import { demandsTls, hasCertificate, hasIssuedCertificate, ownEngineOf } from '../../../subject/database';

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

export const splitsServers = (change: Edit): Consequence =>
  breaks('certificates', [
    detail('members', 'servers with and without a certificate refuse each other: the rollout stops, or splits them'),
    stepsWithoutMixing(change),
  ]);

/** The servers of the two revisions would have certificates of different CAs. */
export const otherAuthority = ruleFor(['updated'], (change) => {
  const { before, after } = change;
  if (!switchesIssuer(change) || before.replicas === 0) return undefined;
  // A standby of PostgreSQL follows a primary with another CA without TLS, where that is optional.
  const rolls = databaseFacts(change).after.rollingCertificates === 'streaming' && !demandsTls(before);
  return breaks('certificates', [
    detail('clients', 'the servers get a certificate of another CA, which running clients do not trust'),
    ...(mixesRevisions(change) && !rolls
      ? [detail('members', 'old and new servers refuse each other, so the rollout stops'), stepsWithoutMixing(change)]
      : []),
    detail(
      'to keep',
      hasIssuedCertificate(after)
        ? 'leave addCertificate or tlsSecretName in the program'
        : 'write neither addCertificate nor tlsSecretName',
    ),
  ]);
});

export const certificates = ruleFor(['updated'], (change) => {
  if (!switchesCertificates(change) || switchesKafkaPasswords(change) || getsIssuedCertificate(change))
    return undefined;
  // etcd keeps the scheme of its peers in its data, so a restart of all pods is not enough there.
  if (!mixesRevisions(change) || lastingSettings(change)?.fails) return undefined;
  // Its servers use an issued certificate only for clients.
  if (hasIssuedCertificate(change.before) && ['valkey', 'redis'].includes(ownEngineOf(change.after)!)) return undefined;
  const facts = databaseFacts(change);
  const rolls = facts.after.rollingCertificates;
  if (rolls !== undefined && !hasCertificate(change.after)) return undefined;
  if (rolls === 'streaming' && facts.before.rollingCertificates === 'streaming') return FOR_CLIENTS;
  // A new standby demands the certificate for its first copy, and the rollout waits for that standby.
  if (rolls === 'true' && !addsServers(change)) return UNTIL_THE_PRIMARY;
  return splitsServers(change);
});
