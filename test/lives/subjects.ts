/** The databases in which the application can keep its orders. */
import { join } from 'node:path';
import { DatabaseEngine, Engine } from '../../src';
import { copyStep } from '../application/images';

type Settings = { [name: string]: string };

export interface Subject {
  /** The engine. It also names the images of the application, which all lives put on the same nodes, and the lines of the output. */
  readonly id: string;
  engine(settings: Settings): DatabaseEngine;
  /** The first is that of a new life. */
  readonly replicas: readonly [number, number];
  readonly setting: Settings;
  /** A setting with which no server starts. */
  readonly mistake?: Settings;
  readonly hasPoolerAndExtensions?: true;
  /** Three Valkey servers, with edits of their own. Else one, so that the life spends its time on the database. */
  readonly hasSentinel?: true;
  readonly migration: string[];
  /** Shell commands that port the application, in its folder. */
  readonly port: string;
}

const TYPEORM = ['node', 'node_modules/typeorm/cli.js', 'migration:run', '--dataSource=data-source.js'];

export const SUBJECTS = {
  PostgreSQL: {
    id: 'postgresql',
    engine: (parameters) => Engine.postgresql({ version: '17', parameters }),
    replicas: [2, 3],
    setting: { max_connections: '150' },
    mistake: { shared_buffers: '256Mi' },
    hasPoolerAndExtensions: true,
    hasSentinel: true,
    migration: TYPEORM,
    port: '',
  },
  MySQL: {
    id: 'mysql',
    engine: (configuration) => Engine.mysql({ version: '9.7', configuration }),
    replicas: [3, 1],
    setting: { max_connections: '200' },
    mistake: { max_conections: '200' },
    migration: TYPEORM,
    port: `sed -i "s/'postgres'/'mysql'/; s/extra: .*/extra: { uri: process.env.DATABASE_URL },/" data-source.js`,
  },
  MongoDB: {
    id: 'mongodb',
    engine: (configuration) => Engine.mongodb({ version: '8.0', configuration }),
    replicas: [3, 1],
    setting: { 'storage.oplogMinRetentionHours': '24' },
    migration: ['node', 'orders.js'],
    port: copyStep(join(__dirname, 'mongodb/orders.js')),
  },
} satisfies { readonly [name: string]: Subject };

export type SubjectName = keyof typeof SUBJECTS;
