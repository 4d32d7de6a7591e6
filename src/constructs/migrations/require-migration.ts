import { ApiObject } from 'cdk8s';
import { Migrations } from './migrations';
import { MigrationOptions } from '../model/options/migration-options';
import { differ } from '../render/workloads';
import { refuse } from '../validation/refuse';
import { SqlRunner } from '../model/contract/account-support';

/** @throws if the migration could not run, or if it or a workload would wait forever */
export function requireMigration(
  migrations: Migrations,
  { image, command, args, sql }: MigrationRequest,
  before: readonly ApiObject[],
  after: readonly ApiObject[],
): void {
  if (image !== undefined && !/^\S+$/.test(image)) {
    refuse(
      migrations,
      `the image of a migration is '${image}'`,
      'no pod could start',
      "Write one such as 'shop:42', or use migrate(workload, { args }) or addSqlMigration({ files })",
    );
  }
  if ((image ?? command ?? args ?? sql) === undefined) {
    const why = 'it would run the application, and never end';
    refuse(migrations, 'a migration has neither command nor args', why, "Write them, such as args: ['migrate']");
  }
  const { namespace } = migrations.metadata;
  for (const workload of before) requireWaiting(workload, namespace);
  for (const workload of after) {
    requireRollout(workload, namespace);
    if (!before.includes(workload)) continue;
    refuse(workload, 'it is in before and in after', 'each would wait for the other', 'Add two migrations');
  }
}

function requireWaiting(workload: ApiObject, namespace: string | undefined): void {
  if (!differ(namespace, workload.metadata.namespace)) return;
  refuse(
    workload,
    `it is in the namespace '${workload.metadata.namespace}', and waits for a migration in '${namespace}'`,
    'its pods could not see that the migration is complete, and would never start',
    'Migrate a database from one namespace, and only connect the workloads of the others',
  );
}

function requireRollout(workload: ApiObject, namespace: string | undefined): void {
  const hasRollout = workload.apiGroup === 'apps' && ['Deployment', 'StatefulSet'].includes(workload.kind);
  if (hasRollout && !differ(namespace, workload.metadata.namespace)) return;
  refuse(
    workload,
    `a migration follows the ${workload.kind} '${workload.name}'`,
    'it can see only the rollouts of Deployments and StatefulSets in its own namespace, and would never begin',
    'Let the migration follow other workloads, or run before the rollout',
  );
}

export interface SqlRequest {
  readonly files: { readonly [name: string]: string };
  readonly runner: SqlRunner;
}

/** A migration of any kind. Without an image or SQL, it is derived from the `container` of its first workload. */
export interface MigrationRequest extends Partial<MigrationOptions> {
  readonly container?: string;
  readonly sql?: SqlRequest;
}
