/** The parameters of the releases that were asked for them: test/images/parameters/record.ts. */
import { RECORDED } from './recorded';
import { repositoryOf, versionOf } from '../reference';
import { once } from '../../manifest/once';

export type Product = keyof typeof RECORDED;

export interface Parameter {
  /** `string` stands for any value that is not checked, and `fixed` for one that cannot be set. */
  readonly type: string;
  readonly min: number;
  readonly max: number;
  /** The unit of a number without one, as pg_settings has it: `8kB`, `ms`. */
  readonly unit?: string;
  /** The values of an enum, in lower case. */
  readonly values: readonly string[];
}

export type Parameters = ReadonlyMap<string, Parameter>;

/** The images whose tags name the release of an unchanged server, also on a mirror. */
const REPOSITORIES: readonly (readonly [Product, RegExp])[] = [
  ['postgresql', /(^|\/)(library\/postgres|pgvector\/pgvector|postgis\/postgis|timescale\/timescaledb)$/],
  ['mysql', /(^|\/)library\/mysql$/],
  ['mariadb', /(^|\/)library\/mariadb$/],
  ['valkey', /(^|\/)valkey\/valkey$/],
];

export const isProduct = (name: string | undefined): name is Product =>
  name !== undefined && Object.hasOwn(RECORDED, name);

export function productOf(image: string): Product | undefined {
  const repository = repositoryOf(image);
  return REPOSITORIES.find(([, pattern]) => pattern.test(repository))?.[0];
}

const TABLES = new Map<string, Parameters>();

/** Undefined unless the tag of the image names a recorded release. */
export function parametersOf(product: Product, image: string): Parameters | undefined {
  const release =
    versionOf(image)
      ?.slice(0, product === 'postgresql' ? 1 : 2)
      .join('.') ?? '';
  const groups = Object.entries(RECORDED[product]).filter(([releases]) => releases.split(' ').includes(release));
  if (groups.length === 0) return undefined;
  const key = `${product} ${release}`;
  if (!TABLES.has(key)) {
    const lines = groups.flatMap(([, text]) => text.trim().split('\n'));
    TABLES.set(key, new Map(lines.map(parseLine)));
  }
  return TABLES.get(key);
}

/** Whether the value is a number or one of a list, and so no password. */
export function isPublicValue(parameters: Parameters | undefined, name: string): boolean {
  const type = parameters?.get(name)?.type;
  return type !== undefined && type !== 'string';
}

/** Whether some recorded release has this parameter, with this value among its choices. */
export const isRecordedChoice = (name: string, value: string): boolean =>
  CHOICES().has(`${name} ${value.toLowerCase()}`);

const CHOICES = once(() => {
  const lines = Object.values(RECORDED).flatMap((groups) => Object.values(groups).flatMap((text) => text.split('\n')));
  const enums = lines.filter((line) => line.includes(' enum ')).map(parseLine);
  return new Set(enums.flatMap(([name, { values }]) => values.map((value) => `${name} ${value}`)));
});

/** The recorded releases that have a parameter. */
export function releasesWith(product: Product, name: string): string[] {
  const groups = Object.entries(RECORDED[product]).filter(([, text]) => text.includes(`\n${name} `));
  return groups.flatMap(([releases]) => releases.split(' ')).sort((a, b) => parseFloat(a) - parseFloat(b));
}

/** A line is `NAME enum VALUE,VALUE`, or `NAME TYPE [MIN MAX [UNIT]]`. */
function parseLine(line: string): [string, Parameter] {
  const [name, type, ...rest] = line.split(' ');
  if (type === 'enum')
    return [name, { type, min: -Infinity, max: Infinity, values: rest.join(' ').toLowerCase().split(',') }];
  const [min = -Infinity, max = Infinity, unit] = rest;
  return [name, { type, min: Number(min), max: Number(max), unit, values: [] }];
}
