import { Size, Testing } from 'cdk8s';
import { Backups, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';

type Props = Omit<StatefulDatabaseProps, 'storage'> & Partial<StatefulDatabaseProps> & { readonly name: string };

/**
 * Synthesizes a database with a 1 GiB volume by default, and optionally a pod of an application that uses one of its
 * databases.
 */
export function synthesized(props: Props, application?: string): any[] {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, props.name, { storage: Size.gibibytes(1), ...props });
  if (application !== undefined) {
    const [{ image }] = database.workload.containers;
    // Clients write to /tmp.
    const securityContext = { readOnlyRootFilesystem: false };
    const containers = [
      {
        name: 'application',
        image,
        command: ['sleep', 'infinity'],
        envVariables: database.clientEnvironment(application),
        securityContext,
      },
    ];
    // Most images of servers name no user, and cdk8s-plus forbids root.
    new kplus.Pod(chart, 'application', {
      metadata: { name: 'application' },
      securityContext: props.engine.securityContext,
      containers,
    });
  }
  return Testing.synth(chart);
}

/** The claim that backups are written to. */
export const backupClaim = (): kplus.IPersistentVolumeClaim =>
  kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');

export const backedUp = (): Pick<StatefulDatabaseProps, 'backup'> => ({
  backups: Backups.toClaim(backupClaim(), { keep: 2 }),
});
