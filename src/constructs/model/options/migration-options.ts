import { IConstruct } from 'constructs';
import { ApplicationOptions, Driver } from './connect-options';
import * as kplus from '../../kplus';

/** The ways in which a migration differs from the workload that it is derived from. */
export interface MigrateOptions {
  /**
   * The command.
   *
   * @default - the command of the workload's container
   */
  readonly command?: string[];

  /**
   * The arguments of the command, in place of the workload's arguments. Write these, or a `command`.
   *
   * @default - none
   */
  readonly args?: string[];

  /**
   * The name of the container from which the migration is derived.
   *
   * @default - the first container
   */
  readonly container?: string;

  /**
   * Whether it runs when the old pods are gone, so that it can drop what they used. For Deployments and StatefulSets.
   *
   * @default false - it runs before the new pods start
   */
  readonly afterRollout?: boolean;

  /**
   * Further workloads of the release, such as a worker. The migration runs before or after their rollouts, too.
   *
   * @default - none
   */
  readonly otherWorkloads?: IConstruct[];

  /**
   * Further environment variables. They replace the workload's variables of the same names.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * Requests and limits of the migration.
   *
   * @default - the requests and limits of the workload's container
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}

/** A migration with an image of its own. */
export interface MigrationOptions extends ApplicationOptions {
  /** The image. The migration runs once for each image, so use a new tag or a digest for each release. */
  readonly image: string;

  /**
   * The command.
   *
   * @default - the entry point of the image
   */
  readonly command?: string[];

  /**
   * The arguments of the command.
   *
   * @default - the arguments of the image
   */
  readonly args?: string[];

  /**
   * The workloads whose new pods start only after the migration has succeeded. The Job gets the security context, the
   * image pull Secrets and the choice of nodes from the first one.
   *
   * @default - no workload waits
   */
  readonly before?: IConstruct[];

  /**
   * The Deployments and StatefulSets whose old pods have to be gone first, for a migration that drops what they use.
   *
   * @default - it waits for no rollout
   */
  readonly after?: IConstruct[];

  /**
   * The name of a variable that gets a URL. The migration always gets the variables of the engine, such as `PGHOST`.
   *
   * @default - the names with which its workloads connect to this database
   */
  readonly url?: string;

  /**
   * The family of the tool's driver.
   *
   * @default - the one with which its first workload connects to this database
   */
  readonly driver?: Driver;

  /**
   * Further environment variables.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * Requests and limits of the migration.
   *
   * @default - requests of 100m CPU and 128 MiB, and the limits of the servers
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}

/** A migration of SQL files, which the client in the servers' image runs. */
export interface SqlMigrationOptions {
  /**
   * The SQL by the name of its file, such as `{ '1-seed.sql': readFileSync('seed.sql', 'utf8') }`. Each file runs once,
   * in the order of the names, with `2` before `10`. Together they may take 240 KiB of a ConfigMap.
   *
   * The files may be the folder of a migration tool, such as Flyway, dbmate, goose, golang-migrate or Prisma. Its down
   * migrations do not run. Synthesis warns if it cannot tell whether a file or a section is a down migration.
   */
  readonly files: { [name: string]: string };

  /**
   * The workloads whose new pods start only after all files have run.
   *
   * @default - no workload waits
   */
  readonly before?: IConstruct[];

  /**
   * The Deployments and StatefulSets whose rollouts have to end first, such as one that creates the tables for a seed.
   *
   * @default - it waits for no rollout
   */
  readonly after?: IConstruct[];

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}
