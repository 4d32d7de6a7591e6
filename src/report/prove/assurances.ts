/** The sentences below the list of guarantees: what is known beyond the model, about programs and their data. */
import { titlesOf } from './titles';
import { inProse } from '../../base/format';
import { unique } from '../../manifest/grouped';
import type { SetReport } from '../../prove/report';
import { areProved } from '../../prove/caveats/events';

type Sets = readonly SetReport[];

/** The sentences that hold for all of these sets. */
export function assurances(sets: Sets): string {
  const open = sets.filter(({ internal }) => internal?.notDecided !== undefined);
  return [
    ...(open.length === 0 ? [] : [aboutPlacement(open, sets)]),
    ...aboutStart(sets),
    ...aboutVolumes(sets),
    ...aboutDrains(sets),
  ].join(' ');
}

const withProof = (sets: Sets, id: string): Sets =>
  sets.filter(({ cells }) => areProved(cells.filter(({ guarantee }) => guarantee === id)));

function named(sets: Sets, all: Sets): string {
  const [first, ...others] = unique(titlesOf(sets, all));
  return others.length === 0 ? first : `${first} and others`;
}

const aboutPlacement = (sets: Sets, all: Sets): string =>
  `The proofs of scheduling and drains of ${named(sets, all)} leave out` +
  ` ${sets.length > 1 ? 'fields, such as ' : ''}${sets[0].internal!.notDecided!.join('; ')}.`;

function aboutDrains(sets: Sets): string[] {
  const stopping = withProof(sets, 'availability/drainable').filter(({ internal }) => internal?.needsFirstServer);
  if (stopping.length === 0) return [];
  const [{ name, replicas }] = stopping;
  const titles = unique(titlesOf(stopping, sets));
  const others = titles.length > 1 ? ', and likewise others' : '';
  const why = replicas === 1 ? 'has one server' : 'has no failover';
  return [`${titles[0]} ${why}: it takes no writes until a drained ${name}-0 runs again${others}.`];
}

const keepData = (sets: Sets): boolean =>
  sets.every(({ internal }) => internal?.data === 'no loss found' || internal?.data === 'unknown program');

/** None beside a finding that doubts the start. A place for its data is a precondition of a server. */
const startingSets = (all: Sets): Sets =>
  withProof(all, 'boot/completes').filter(({ internal }) => internal?.preconditionsMet !== undefined);

const aboutStart = (all: Sets): string[] =>
  aboutPrograms(
    startingSets(all).filter(({ internal }) => internal!.started === undefined),
    all,
  );

/** For the long reports. */
export function testedStart(all: Sets): string[] {
  const started = unique(startingSets(all).flatMap(({ internal }) => internal!.started ?? []));
  const tested =
    `${inProse(started)} ${started.length > 1 ? 'have' : 'has'} started from this construct in the tests` +
    ' of cdk8s-stateful: on real nodes, with a stand-in for the image, and without your options.';
  return started.length > 0 ? [tested] : [];
}

function aboutPrograms(sets: Sets, all: Sets): string[] {
  const met = sets.map(({ internal }) => internal!.preconditionsMet!);
  if (met.some((names) => names.length === 0)) {
    return [`Whether the programs in ${sets.length < all.length ? named(sets, all) : 'the pods'} start is not known.`];
  }
  const unknown = unique(sets.flatMap(({ internal }) => internal!.unknownContainers ?? []));
  if (unknown.length > 0) {
    const others = unknown.length > 1 ? ' and others start' : ' starts';
    return [`Whether container ${unknown[0]}${others} is not known.`];
  }
  if (sets.length === 0 || !keepData(sets) || all.some(({ internal }) => internal?.mayNotStart)) return [];
  return [`The user, variables and mounts of ${inProse(unique(met.flat()))} were checked.`];
}

/** The guarantees are about PVCs, and readers take them to be about data. */
function aboutVolumes(sets: Sets): string[] {
  const unknown = sets.filter(({ internal }) => internal?.data === 'not known');
  if (unknown.length > 0) {
    return [`Whether the data of ${named(unknown, sets)} are on a volume that outlives the pod` + ' is not known.'];
  }
  const open = withProof(sets, 'storage/sticky').filter(({ internal }) => internal?.data === 'unknown program');
  if (open.length === 0) return [];
  const of = open.length < sets.length ? ` of ${named(open, sets)}` : '';
  return [`Whether the pods${of} write to their PVCs is not known.`];
}
