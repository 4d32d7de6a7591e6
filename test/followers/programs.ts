/** Programs with two databases, whose roles the tests change. */
import { Yaml } from 'cdk8s';
import { synthesized } from '../docs/program';

const START = `
const other = new Chart(app, 'other', { namespace: 'other' });
const engine = Engine.postgresql({ version: '17' });
const westBucket = Bucket.s3({ name: 'west', region: 'eu-west-1', secretName: 'store' });
const declare = (scope, props = {}) => {
  const database = new StatefulDatabase(scope, 'orders', { engine, replicas: 3, storage: Size.gibibytes(10), clients: [], ...props });
  database.addDatabase('shop');
  return database;
};
const api = new Deployment(chart, 'api', { metadata: { name: 'api' }, containers: [{ image: 'example.com/api:1' }] });
const east = { backups: Backups.toBucket(bucket) };
const west = { backups: Backups.toBucket(westBucket) };
`;

/** The objects of both namespaces. */
export const objectsOf = (program: string): any[] =>
  synthesized(
    `${START}${program}\nconst own = chart.toJson.bind(chart); chart.toJson = () => [...own(), ...other.toJson()];`,
  );

export const yamlOf = (objects: readonly any[]): string => Yaml.stringify(...objects);

const USE = ".database('shop').connect(api);";

export const ALONE = `declare(chart, east)${USE}`;
export const FOLLOWED = `const a = declare(chart, east); declare(other, { ...west, follows: Source.database(a) }); a${USE}`;
export const SWAPPED = `const b = declare(other, west); declare(chart, { ...east, follows: Source.database(b) }); b${USE}`;
export const MOVED = `declare(other, west)${USE}`;

/** @param ofWest further properties of the follower */
export const byBucket = (ofWest = '', ofEast = ''): string =>
  `declare(chart, { ...east, ${ofEast} }); declare(other, { ...west, follows: Source.backups(bucket), ${ofWest} });`;
