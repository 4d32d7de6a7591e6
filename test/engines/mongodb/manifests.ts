import { Credentials, Engine, MongodbOptions, StatefulDatabaseProps } from '../../../src';
import { synthesized } from '../shared/synthesized';

/** Runs the synthesized scripts with simulated answers of the server. server.suite.ts runs them with real servers. */
export const synthesize = (props: Partial<StatefulDatabaseProps> = {}, options: Partial<MongodbOptions> = {}): any[] =>
  synthesized({
    name: 'db',
    engine: Engine.mongodb({ version: '8.0', ...options }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });

export const fileOf = (objects: any[], name: string): string =>
  objects.find(({ kind, data }) => kind === 'ConfigMap' && data[name] !== undefined).data[name];
export const SCRIPTS = synthesize();
