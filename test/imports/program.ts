import { Size, Testing } from 'cdk8s';
import {
  Credentials,
  DatabaseEngine,
  ImportOptions,
  InitialData,
  LogicalDatabaseOptions,
  StatefulDatabase,
} from '../../src';
import { backupClaim } from '../engines/shared/synthesized';

export type Declared = { readonly [name: string]: LogicalDatabaseOptions };

/** A file in /tmp/backups of the sandbox. */
export const fromFile = (file: string, options?: ImportOptions): InitialData =>
  InitialData.fromDumpInClaim(backupClaim(), file, options);

export const FROM_SERVER = InitialData.fromServer({ urlSecretName: 'old' });

/** The manifests of one server. With the earliest defaults, each script is in the command of its container. */
export function importing(engine: DatabaseEngine, initialData: InitialData, declared: Declared): any[] {
  const chart = Testing.chart();
  const props = { engine, replicas: 1, storage: Size.gibibytes(1), credentials: Credentials.generated(), initialData };
  const database = new StatefulDatabase(chart, 'db', props);
  for (const [name, options] of Object.entries(declared)) database.addDatabase(name, options);
  return Testing.synth(chart);
}

export const obstaclesIn = (log: string): string[] => log.match(/(?<=^Obstacle in \S+: ).*/gm) ?? [log];
