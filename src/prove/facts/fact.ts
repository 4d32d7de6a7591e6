/** What the finder of a fact gets, and the findings that it can return. */
import type { Place } from '../../environment/outages/ground';
import type { Placement, Sentence } from '../../manifest/diagnostic';
import { kindAndName, type Manifests, type WrittenObject } from '../../manifest/objects';
import type { Stated } from '../../manifest/stated';
import type { Subject } from '../../subject';
import type { Fact } from '../evidence';

/** The numbers from which `verify` repeats a proof. */
export interface Figures {
  /** The most pods that one node or zone has. */
  readonly lost?: number;
  /** Present if a spread of so many pods gives that number. */
  readonly spread?: { readonly pods: number; readonly maxSkew: number; readonly domains: number };
  /** The age of the newest write that is kept, in the worst case. */
  readonly seconds?: number;
}

/** A fact as its finder returns it. */
export interface Finding extends Omit<Fact, 'name'> {
  /** What to write. Each unknown fact has advice. */
  readonly advice?: Sentence;
  readonly placement?: Placement;
  /** Present for the fact whose text explains a tick. */
  readonly figures?: Figures;
}

export interface Question {
  readonly stated: Stated;
  readonly subject: Subject;
  readonly manifests: Manifests;
}

/** Establishes one fact. It says what it has found also if nothing is wrong, so that silence proves nothing. */
export type Finder = (question: Question) => readonly Finding[];

type Source = string | Pick<WrittenObject, 'kind' | 'name'>;

const titlesOf = (sources: readonly Source[]): string[] => [
  ...new Set(sources.map((source) => (typeof source === 'string' ? source : kindAndName(source)))),
];

export const read = (text: Sentence, sources: readonly Source[]): Finding => ({
  state: 'read',
  text,
  objects: titlesOf(sources),
});

export const against = (text: Sentence, advice: Sentence | undefined, sources: readonly Source[]): Finding => ({
  ...read(text, sources),
  isAgainst: true,
  advice,
});

/** @param text completes "assuming that", in words that a team can check */
export const assumed = (text: Sentence): Finding => ({ state: 'assumed', text, objects: [] });

export const unknown = (text: Sentence, advice: Sentence, sources: readonly Source[] = []): Finding => ({
  state: 'unknown',
  text,
  advice,
  objects: titlesOf(sources),
});

/** The lines about pods name no other outage. */
export const lostPlace = ({ outage }: Stated): Place => (outage === 'zone' ? 'zone' : 'node');

/** The description of the nodes, if there is one. */
export const describedNodes = ({ cluster }: Subject): string[] => (cluster.nodes ? ['the described nodes'] : []);

export const ADD_BACKUPS =
  'write backups: Backups.toBucket(bucket, options) in a StatefulWorkload or in VolumeBackups, or remove the line';
