/** The production example of the manual, which has `maxStorage`, and other programs with that property. */
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';

export const LIMIT = 'maxStorage: Size.gibibytes(200)';
const POSTGRESQL = "engine: Engine.postgresql({ version: '17' })";

export const database = (props: readonly string[], statements = ''): any[] =>
  synthesized(`const db = new StatefulDatabase(chart, 'db', {
    ...{ ${POSTGRESQL}, replicas: 3, storage: Size.gibibytes(10) }, ${props.join(', ')} }); ${statements}`);

export const workload = (claim: string, props = 'replicas: 2'): any[] =>
  synthesized(`const set = new StatefulWorkload(chart, 'db', { securityContext: { user: 1000 }, ${props} });
    const data = set.addClaim('data', { ...{ storage: Size.gibibytes(10) }, ${claim} });
    set.addContainer({ name: 'db', image: 'example.com/store:1.0' }).mount('/data', data);`);

export const PRODUCTION = snippet('how-to/run-a-database', 'const bucket');

export const find = (objects: readonly any[], kind: string, name = 'db'): any =>
  objects.find((object) => object.kind === kind && object.metadata.name === name);
