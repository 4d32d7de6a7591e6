import { found, POD, podOf, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import {
  type HelperSupport,
  NATS_BOX_SUPPORT,
  PATRONI_SUPPORT,
  pgbackrestFault,
  pgbackrestSupport,
  pgbouncerFault,
  supports,
} from '../../images/helper-support';
import { HELPERS } from '../../images/helpers';
import { lastPartOf, versionOf } from '../../images/reference';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { databaseOf, isDatabase } from '../../subject/database';
import { helperPods } from '../../subject/pod-groups';

const id = 'hygiene/helper-versions';

interface Helper {
  readonly name: string;
  readonly image: string;
  readonly support: HelperSupport;
  /** The feature that fails if the helper does not work. */
  readonly effect: string;
}

export const helperVersions: StaticRule = {
  id,
  title: 'the programs beside the servers support their release, and have no known fault',
  check: (subject, manifests) => {
    if (!isDatabase(subject)) return [];
    const release = serverRelease(subject);
    const helper = release && helpersOf(subject, manifests).find(({ support }) => !supports(support, release));
    return release && helper ? [describe(subject, helper, release)] : faultsOf(subject, manifests);
  },
};

const copiedImages = (subject: Subject, name: string): string[] =>
  (podOf(subject).initContainers ?? []).flatMap((each) => (each.name === name ? (each.image ?? []) : []));

const helperImages = (subject: Subject, manifests: Manifests): string[] =>
  helperPods(subject, manifests)
    .flatMap(({ spec }) => allContainers(spec))
    .flatMap(({ image }) => image ?? []);

function faultsOf(subject: Subject, manifests: Manifests): Diagnostic[] {
  const warning = (image: string, reason: string | undefined, option: string, mended: string): Diagnostic | [] =>
    reason === undefined
      ? []
      : found(id, subject, POD, {
          severity: 'warning',
          message: `${workloadTitle(subject)} uses ${image}, which has a known fault`,
          reason,
          advice: `leave ${option} out, or name a mirror of ${mended}`,
        });
  return [
    ...copiedImages(subject, 'pgbackrest').flatMap((image) =>
      warning(image, pgbackrestFault(image), 'patroniImage', HELPERS.patroni.image),
    ),
    ...helperImages(subject, manifests).flatMap((image) =>
      warning(image, pgbouncerFault(image), 'the image of addPooler', HELPERS.pooler.image),
    ),
  ];
}

/** The tag of a user's own image may be no release, so the program's `version` comes first. */
function serverRelease(subject: Subject): readonly number[] | undefined {
  const written = /\d+(?:\.\d+)*/.exec(databaseOf(subject)?.properties?.get('version') ?? '')?.[0];
  const [{ image = '' }] = podOf(subject).containers;
  const isOfficial = ['postgres', 'nats'].includes(lastPartOf(image));
  return (isOfficial ? versionOf(image) : undefined) ?? written?.split('.').map(Number);
}

function helpersOf(subject: Subject, manifests: Manifests): Helper[] {
  const natsBoxes = helperImages(subject, manifests).filter((image) => lastPartOf(image) === 'nats-box');
  return [
    ...copiedImages(subject, 'pgbackrest').map((image) => ({
      name: 'pgBackRest',
      image,
      support: pgbackrestSupport(image),
      effect: 'no WAL is archived, no backup ends, no restore works, and the volumes fill',
    })),
    ...copiedImages(subject, 'patroni').map((image) => ({
      name: 'Patroni',
      image,
      support: PATRONI_SUPPORT,
      effect: 'the servers do not start, or do not fail over',
    })),
    ...natsBoxes.map((image) => ({
      name: 'the client of NATS',
      image,
      support: NATS_BOX_SUPPORT,
      effect: 'backups or restores fail',
    })),
  ];
}

function describe(subject: Subject, { name, image, support, effect }: Helper, release: readonly number[]): Diagnostic {
  const runs = `${workloadTitle(subject)} runs release ${release.slice(0, support.newest.length).join('.')}`;
  const newest = support.newest.join('.');
  const hasRemedy = name === 'pgBackRest' && supports(pgbackrestSupport(HELPERS.patroni.image), release);
  const advice = hasRemedy
    ? `write failover: { patroniImage: '${HELPERS.patroni.image}' } in the options of the engine, or a mirror of that image`
    : `stay on release ${newest}, or try a backup and a restore with an image that supports the new release, and accept this`;
  const where = [...POD, 'containers', 0, 'image'];
  if (support.failsBeyond !== undefined) {
    const message = `${runs}, and ${image} has ${support.failsBeyond}, which supports releases up to ${newest}`;
    return found(id, subject, where, { severity: 'error', message, reason: effect, advice });
  }
  const message = `${runs}, and ${name} in ${image} is only known to support releases up to ${newest}`;
  return found(id, subject, where, { severity: 'warning', message, reason: `if it does not, ${effect}`, advice });
}
