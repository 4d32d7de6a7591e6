import { EDITS, withConstants } from './constants';
import { MODULE } from './module-code';
import { RequestError } from '../../base/request';
import { NO_REDUCTIONS, PLAIN } from '../../cluster/reductions';
import type { Exportable, Exported } from '../exporter';
import { RECREATE, refuse, type Uncovered } from '../refuse';
import { linear } from '../../manifest/linear';

const UNCOVERED: readonly Uncovered[] = [
  [
    ({ nodes, nodeFaults, onlyPlacing }) => nodes || nodeFaults || onlyPlacing,
    'nodes are part of the state of this scenario',
  ],
  // The condition above covers the edits of nodes.
  [
    ({ nodes, edits }) => !nodes && edits.some(({ kind }) => EDITS[kind] === undefined),
    'the set is deleted in this scenario',
  ],
  RECREATE,
  [({ claims }) => claims > 1, 'an ordinal has several claims in it'],
  [({ reductions }) => ![NO_REDUCTIONS, PLAIN].includes(reductions), 'reductions take states together'],
  [({ revisions }) => revisions, 'the numbers of revisions are part of its state'],
];

/** The properties of StatefulSet.tla, by the guarantee that each states. */
export const PROPERTIES: { readonly [guarantee: string]: string } = {
  'order/create': 'OrderCreate',
  'order/terminate': 'OrderTerminate',
  'order/update': 'OrderUpdate',
  'storage/kept': 'StorageKept',
  'storage/sticky': 'StorageSticky',
  'identity/at-most-one': 'AtMostOne',
};

/** StatefulSet.tla with the constants of the problem, and its configuration for TLC. */
export function tla({ problem, title, guarantees, converges, version, name }: Exportable): Exported {
  refuse('TLA+', problem, UNCOVERED);
  checkModuleName(name);
  const unchecked = guarantees.filter((id) => !(id in PROPERTIES));
  const properties = guarantees.flatMap((id) => PROPERTIES[id] ?? []);
  // A model for every replica count starts from all states, so it has no runs that should converge.
  if (converges !== undefined && !problem.everyStart) properties.push('Converges');
  const dashes = '-'.repeat(Math.max(4, Math.floor((69 - name.length) / 2)));
  const head = [
    `${dashes} MODULE ${name} ${dashes}`,
    `\\* ${ascii(title)}.`,
    `\\* Written by cdk8s-stateful ${version}. To check it: java -cp tla2tools.jar tlc2.TLC ${name}`,
    ...(unchecked.length === 0 ? [] : [`\\* Not checked here: ${unchecked.join(', ')}.`]),
    '\\*',
  ];
  return {
    text: withConstants(MODULE, problem).replace(/^.*/, () => head.join('\n')),
    beside: { ending: '.cfg', text: configuration(properties) },
  };
}

/** TLA+ is written in ASCII, and a comment ends with its line. */
const ascii = (words: string): string => words.replace(/[^\x20-\x7e]/g, '?');

/** The end of a run is not a deadlock. */
const configuration = (properties: readonly string[]): string =>
  `SPECIFICATION Spec
INVARIANT TypeOK
${properties.map((property) => `PROPERTY ${property}\n`).join('')}CHECK_DEADLOCK FALSE
`;

/** Reserved words of TLA+ (Specifying Systems, 15.1.1; SANY's grammar has the later ones), and its standard modules. */
const RESERVED = new Set(
  (
    'ASSUME ASSUMPTION AXIOM CASE CHOOSE CONSTANT CONSTANTS DOMAIN ELSE ENABLED EXCEPT EXTENDS IF IN INSTANCE LET LOCAL MODULE OTHER SF_ SUBSET THEN THEOREM ' +
    'UNCHANGED UNION VARIABLE VARIABLES WF_ WITH ACTION ASSUMPTION BY COROLLARY DEF DEFINE DEFS HAVE HIDE LAMBDA LEMMA NEW OBVIOUS OMITTED ONLY PICK PROOF ' +
    'PROPOSITION PROVE QED RECURSIVE STATE SUFFICES TAKE TEMPORAL USE WITNESS ' +
    'Naturals Integers Reals Sequences FiniteSets Bags RealTime TLC Randomization Toolbox'
  ).split(' '),
);

/** A module has the name of its file, so a RequestError refuses names that TLA+ does not accept. */
function checkModuleName(name: string): void {
  if (!linear(/^[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*$/).test(name) || /^(WF|SF)_/.test(name) || RESERVED.has(name)) {
    throw new RequestError(
      `a TLA+ module has the name of its file, and ${JSON.stringify(name)} is not a valid name: use letters, digits and _ before .tla, and no reserved word of TLA+`,
    );
  }
}
