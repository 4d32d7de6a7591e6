/** The needs that several engines have. */
import { engineOf } from '../../../images';
import { findHazards } from '../../../images/hazards';
import { Setup } from '../../../images/hazards/hazard';
import { versionOf } from '../../../images/reference';
import { valueSince } from '../../../images/versions';
import { UnmetNeed } from '../../model/contract/account-support';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';

/** A tag that is further from the version numbers the user's own builds. */
const MAX_RELEASES_APART = 3;

/** @param official the image that the option `version` stands for */
export function otherVersion(official: string, image: string): UnmetNeed[] {
  const [wanted, found] = [official, image].map(versionOf);
  const server = engineOf({ name: '', image: official });
  if (!wanted || !found || Math.abs(wanted[0] - found[0]) > MAX_RELEASES_APART) return [];
  if (engineOf({ name: '', image }) === undefined && !/[:-]pg\d/.test(image)) return [];
  const length = Math.min(2, wanted.length, found.length, valueSince(server?.upgrades?.formatParts ?? {}, wanted) ?? 1);
  const [version, ofImage] = [wanted, found].map((each) => each.slice(0, length).join('.'));
  if (version === ofImage) return [];
  return [
    [
      `the version is ${version}, and the image '${image}' has ${ofImage}`,
      'paths and settings follow the version, so the servers may not start, or not find their data',
      `Write an image of ${version}. For a new database, you can also write version: '${ofImage}'`,
    ],
  ];
}

/** For a setting with which the server demands a certificate. */
export const needsCertificate = ({ tls }: DatabaseRequest, setting: string): UnmetNeed[] =>
  tls
    ? []
    : [
        [
          `${setting} is set, and the database has no certificate`,
          'the servers do not start',
          `Leave ${setting} out, and call addCertificate()`,
        ],
      ];

/** For a setting with which each write waits for this many other servers. */
export const needsStandbys = ({ replicas }: DatabaseRequest, setting: string, count: number): UnmetNeed[] =>
  replicas > 0 && count >= replicas
    ? [
        [
          `${setting} needs ${count + 1} servers, and replicas is ${replicas}`,
          'no write succeeds',
          `Write replicas: ${count + 1} or more, or leave ${setting} out`,
        ],
      ]
    : [];

/** For the settings that harm failover, backups or durability. Programs in JavaScript may pass any type of value. */
export function harmfulSettings(
  engine: string,
  { replicas, image }: DatabaseRequest,
  settings: readonly (readonly [string, unknown])[],
  facts: Pick<Setup, 'hasFailover' | 'archivesWal'> = {},
): UnmetNeed[] {
  const assignments = settings
    .filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
    .map(([name, value]) => [name, String(value)] as const);
  const hazards = findHazards(engine, assignments, { isOwn: true, hasReplicas: replicas > 1, image, ...facts });
  return hazards.map(({ text, harm, advice }) => [text, harm, advice[0].toUpperCase() + advice.slice(1)]);
}
