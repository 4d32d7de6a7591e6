import { Size, Testing } from 'cdk8s';
import {
  Backups,
  StatefulDatabase,
  StatefulDatabaseProps,
  Credentials,
  ApplicationDatabase,
  LogicalDatabaseOptions,
  InitialData,
} from '../../../src';
import * as kplus from '../../../src/constructs/kplus';

type Props = Omit<StatefulDatabaseProps, 'storage'> &
  Partial<StatefulDatabaseProps> & {
    readonly name: string;
    readonly declared?: readonly (ApplicationDatabase & LogicalDatabaseOptions)[];
  };

/**
 * Synthesizes a database with a 1 GiB volume by default. `declared` are passed to `addDatabase`, and `application` names
 * the database of a connected pod.
 */
export function synthesized({ declared = [], ...props }: Props, application?: string): any[] {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, props.name, { storage: Size.gibibytes(1), clients: [], ...props });
  for (const { name, credentialsSecretName, ...options } of declared) {
    database.addDatabase(name, { ...options, credentials: Credentials.fromSecretName(credentialsSecretName) });
  }
  if (application !== undefined) {
    const [{ image }] = database.workload.containers;
    // Clients write to /tmp.
    const securityContext = { readOnlyRootFilesystem: false };
    const containers = [{ name: 'application', image, command: ['sleep', 'infinity'], securityContext }];
    // Most images of servers name no user, and cdk8s-plus forbids root.
    const pod = { metadata: { name: 'application' }, securityContext: props.engine.securityContext, containers };
    database.database(application).connect(new kplus.Pod(chart, 'application', pod));
  }
  return Testing.synth(chart);
}

/** The claim that backups are written to. */
export const backupClaim = (): kplus.IPersistentVolumeClaim =>
  kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');

export const backedUp = (): Pick<StatefulDatabaseProps, 'backups'> => ({
  backups: Backups.toClaim(backupClaim(), { keep: 2 }),
});

export const fromFile = (file: string): InitialData => InitialData.fromBackupsInClaim(backupClaim(), { file });

/** Replaces the path of each script in a command by its text, for a test that reads or runs the command. */
export function withScriptsInCommands(objects: any[]): any[] {
  const files = Object.assign({}, ...objects.map(({ metadata, data }) => metadata.name.endsWith('-scripts') && data));
  const inline = (word: string): string => files[word.replace(/^(?:\. )?\/pinned-scripts\//, '')] ?? word;
  const isCommand = (key: string, value: unknown): value is string[] => key === 'command' && Array.isArray(value);
  return JSON.parse(JSON.stringify(objects), (key, value) => (isCommand(key, value) ? value.map(inline) : value));
}
