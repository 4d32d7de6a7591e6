/** The programs of the manual with backups of volumes, with some of their words replaced. */
import { Yaml } from 'cdk8s';
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';

type Words = Readonly<Record<string, string>>;

export const notes = (words: Words = {}, more = ''): any[] =>
  synthesized(snippet('reference/volume-backups', 'notes', words) + more);

export const COMMAND = `command: ['sqlite3', '/data/notes.db', "VACUUM INTO '/backup/notes.db'"],`;
export const UPLOADS = "immutablePaths: ['/data/uploads'],";

export function search(options: string, props = '', statements = ''): any[] {
  const backups = options === 'none' ? '' : `backups: Backups.toBucket(bucket, { ${options} }),`;
  return synthesized(`const set = new StatefulWorkload(chart, 'search', {
      ...{ replicas: 3, securityContext: { user: 1000, fsGroup: 1000 }, ${backups} }, ${props} });
    const server = set.addContainer({ name: 'search', image: 'example.com/search:1.0', portNumber: 7700 });
    server.mount('/data', set.addClaim('data', { storage: Size.gibibytes(10) }));
    ${statements}`);
}

export const SAME = "command: ['snapshot', '/backup'], members: MemberData.SAME";
export const OWN = "immutablePaths: ['/data'], members: MemberData.OWN";

export const yaml = (objects: readonly any[]): string => Yaml.stringify(...objects);

export const find = (objects: readonly any[], kind: string, name: string): any =>
  objects.find((object) => object.kind === kind && object.metadata.name === name);

export const podOf = (object: any): any => (object.spec.jobTemplate ?? object).spec.template.spec;

export const variablesOf = (container: any): Record<string, string> =>
  Object.fromEntries(container.env.map(({ name, value }: any) => [name, value]));
