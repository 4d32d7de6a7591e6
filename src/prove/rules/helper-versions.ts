import { found, POD, podOf, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import {
  type HelperSupport,
  NATS_BOX_SUPPORT,
  NEWEST_PATRONI_IMAGE,
  PATRONI_SUPPORT,
  pgbackrestSupport,
  supports,
} from '../../images/helpers';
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
  title: 'the programs for backups and failover support the release of the servers',
  check: (subject, manifests) => {
    const release = isDatabase(subject) ? serverRelease(subject) : undefined;
    if (release === undefined) return [];
    const helper = helpersOf(subject, manifests).find(({ support }) => !supports(support, release));
    return helper === undefined ? [] : [describe(subject, helper, release)];
  },
};

/** The tag of a user's own image may be no release, so the program's `version` comes first. */
function serverRelease(subject: Subject): readonly number[] | undefined {
  const written = /\d+(?:\.\d+)*/.exec(databaseOf(subject)?.properties?.get('version') ?? '')?.[0];
  const [{ image = '' }] = podOf(subject).containers;
  const isOfficial = ['postgres', 'nats'].includes(lastPartOf(image));
  return (isOfficial ? versionOf(image) : undefined) ?? written?.split('.').map(Number);
}

function helpersOf(subject: Subject, manifests: Manifests): Helper[] {
  const copied = (name: string): string[] =>
    (podOf(subject).initContainers ?? []).flatMap((each) => (each.name === name ? (each.image ?? []) : []));
  const natsBoxes = helperPods(subject, manifests)
    .flatMap(({ spec }) => allContainers(spec))
    .flatMap(({ image = '' }) => (lastPartOf(image) === 'nats-box' ? image : []));
  return [
    ...copied('pgbackrest').map((image) => ({
      name: 'pgBackRest',
      image,
      support: pgbackrestSupport(image),
      effect: 'no WAL is archived, no backup ends, no restore works, and the volumes fill',
    })),
    ...copied('patroni').map((image) => ({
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
  const hasRemedy = name === 'pgBackRest' && supports(pgbackrestSupport(NEWEST_PATRONI_IMAGE), release);
  const advice = hasRemedy
    ? `write failover: { patroniImage: 'docker.io/${NEWEST_PATRONI_IMAGE}' } in the options of the engine, or a mirror of that image`
    : `stay on release ${newest}, or try a backup and a restore with an image that supports the new release, and accept this`;
  const where = [...POD, 'containers', 0, 'image'];
  if (support.failsBeyond !== undefined) {
    const message = `${runs}, and ${image} has ${support.failsBeyond}, which supports releases up to ${newest}`;
    return found(id, subject, where, { severity: 'error', message, reason: effect, advice });
  }
  const message = `${runs}, and ${name} in ${image} is only known to support releases up to ${newest}`;
  return found(id, subject, where, { severity: 'warning', message, reason: `if it does not, ${effect}`, advice });
}
