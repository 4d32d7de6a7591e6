/** https://dev.mysql.com/doc/refman/8.4/en/option-modifiers.html, and mysys/my_getopt.cc of both servers */
import {
  type Assignment,
  checkRange,
  type Dialect,
  notOneOf,
  type Objection,
  parseLines,
  parseOption,
  withUnderscores,
} from './dialect';
import type { Parameter, Parameters } from './table';
import type { Settings } from '../settings';

/** The files that the official images read, and the groups in them that both servers read. */
const OPTION_FILE = /^\/etc\/(my|mysql\/my|mysql\/(mariadb\.)?conf\.d\/[^/]+)\.cnf$/;
const SERVER_GROUP = /^(mysqld|server)\]/;

const MODIFIER = /^(skip|disable|enable|maximum|autoset)_/;

/** Options that may be unknown, that come before all others, or that belong to a plugin in the data folder. */
const UNLISTED = new RegExp(
  '\\.|^(loose|no_defaults|defaults|plugin|audit|authentication|clone|connection_control|file_key|group_replication|' +
    'keyring|mysqlx|ndb|query_response|rocksdb|rpl_semi_sync|s3|server_audit|simple_password|spider|validate_password)',
);

/** The servers ignore whatever follows the suffix, so they take `64Mi`. */
const NUMBER = /^([+-]?\d+)(?:$|([kmgtpe]))/;
const SUFFIXES = ['', 'k', 'm', 'g', 't', 'p', 'e'];

function read(args: readonly string[], files: Settings['files']): Assignment[] {
  const texts = [...files].filter(([path]) => OPTION_FILE.test(path)).map(([, text]) => text);
  const groups = texts.flatMap((text) => text.split(/^[ \t]*\[/m)).filter((group) => SERVER_GROUP.test(group));
  const skipsFiles = args.some((word) => /^--(no-defaults|defaults-file)/.test(word));
  const lines = skipsFiles ? [] : groups.flatMap((group) => parseLines(group));
  const options = args.filter((word) => /^--\w/.test(word)).map(parseOption);
  return [...lines, ...options].map(withUnderscores);
}

const mayKnow = (name: string, parameters: Parameters): boolean => {
  const plain = name.replace(MODIFIER, '');
  return UNLISTED.test(plain) || parameters.has(plain);
};

/** The number that a value in lower case stands for, or NaN. */
export function parseInteger(word: string): number {
  const [, digits, suffix = ''] = NUMBER.exec(word) ?? [];
  return Number(digits) * 1024 ** SUFFIXES.indexOf(suffix);
}

function checkValue(value: string, parameter: Parameter): Objection | undefined {
  const word = value.toLowerCase();
  // The value may be the next argument.
  if (word === '') return undefined;
  if (parameter.type === 'enum') {
    const isKnown = /^(\d+|true|false|on|off)$/.test(word) || parameter.values.some((each) => each.startsWith(word));
    return isKnown ? undefined : notOneOf(parameter.values);
  }
  if (parameter.type !== 'integer') return undefined;
  const number = parseInteger(word);
  if (Number.isNaN(number)) {
    return {
      problem: 'which is no whole number',
      advice: 'write digits, and for a size one of the letters K, M and G',
    };
  }
  const objection = checkRange(number, parameter);
  return objection && { ...objection, isAdjusted: true };
}

export const MYSQL: Dialect = {
  read,
  mayKnow,
  checkValue,
  contradictions: [
    {
      name: 'gtid_mode',
      other: 'enforce_gtid_consistency',
      otherDefault: { 0: 'off', 9.7: 'on' },
      holds: (mode, consistency) => mode.toLowerCase() === 'on' && /^(off|warn|false|0)$/i.test(consistency),
      problem: 'and enforce_gtid_consistency is not on',
      advice: 'set enforce_gtid_consistency to ON',
    },
  ],
};

export const MARIADB: Dialect = {
  read,
  // It also takes the beginning of a name.
  mayKnow: (name, parameters) =>
    mayKnow(name, parameters) || [...parameters.keys()].some((each) => each.startsWith(name)),
  checkValue,
  contradictions: [],
};
