import { Duration } from 'cdk8s';
import { DatabaseRequest, DatabaseTask, MaintenanceTask } from './request-and-tasks';
import * as kplus from '../../kplus';
import { refuse } from '../../validation/refuse';
import { AntiAffinity } from '../../workload/options/anti-affinity';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';

/**
 * The decisions that differ from one kind of database server to another.
 *
 * `Engine` has the engines of this library, and `Engine.custom` describes one by its image, ports and paths. Extend
 * this class for any other: implement the abstract members, and override the methods for features that the engine
 * supports, such as backups. If a user asks for a feature that is not overridden, synthesis fails with an error.
 */
export abstract class DatabaseEngine {
  /** The value of `app.kubernetes.io/name`: lower-case letters, digits and hyphens. */
  public abstract readonly applicationName: string;

  /** The default image. */
  public abstract readonly image: string;

  /**
   * The other servers that a server needs to become ready. It decides whether the servers start together or one by one:
   * if each waited for the one before, a server that needs a majority would never become ready.
   */
  public abstract readonly readinessModel: ReadinessModel;

  /** The time that a server gets to stop cleanly. If it is killed earlier, its next start takes longer. */
  public abstract readonly terminationGracePeriod: Duration;

  /** The user and groups that the image expects. `fsGroup` gives them write access to the PVCs. */
  public abstract readonly securityContext: kplus.PodSecurityContextProps;

  /**
   * Whether the servers answer only while a majority of them runs. If so, their number has to be odd, and a
   * PodDisruptionBudget keeps node drains from stopping the majority.
   */
  public readonly needsMajority: boolean = false;

  /** Whether two servers may run on the same node. If that node fails, both are lost. */
  public readonly antiAffinity: AntiAffinity = AntiAffinity.REQUIRED;

  /** Whether the engine can use the certificates in `request.tls`. If not, asking for certificates is an error. */
  public readonly supportsTls: boolean = false;

  /** Whether the servers load a renewed certificate by themselves. If not, Reloader is asked to restart them. */
  public readonly reloadsCertificates: boolean = false;

  /** Whether the engine places copies by `request.zones`. If not, asking for zones is an error. */
  public readonly supportsZones: boolean = false;

  /**
   * The number of voting servers, if only the first servers vote, such as the controllers of Kafka. A majority of them
   * has to run.
   *
   * @param _request the options of the user
   * @returns undefined if all servers vote, or none
   */
  public voters(_request: DatabaseRequest): number | undefined {
    return undefined;
  }

  /**
   * Returns the Services for clients.
   *
   * @param request the options of the user
   */
  public abstract clientServices(request: DatabaseRequest): ClientService[];

  /**
   * Adds the containers and the volumeClaimTemplates.
   *
   * @param workload the StatefulSet, with its governing Service
   * @param request the options of the user
   * @throws if the engine does not support these options
   */
  public abstract addTo(workload: StatefulWorkload, request: DatabaseRequest): void;

  /**
   * Adds a metrics exporter to every pod, or a port if the server has metrics itself.
   *
   * @param workload the StatefulSet
   * @param _request the options of the user
   * @returns the port that serves the metrics
   * @throws unless the engine overrides it
   */
  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return refuse(
      workload,
      `the engine ${this.applicationName} has no exporter`,
      'there would be no metrics to read',
      'Leave metrics out and add a side-car with database.workload.addContainer, or override addMetrics',
    );
  }

  /**
   * Returns the task that writes a backup. The volume for backups is mounted at `/backups`, and the variable KEEP has
   * the number of backups to keep. For `Backups.toBucket`, name the file like `$NAME-20260102T030000Z.gz`, in UTC.
   *
   * @param workload the StatefulSet
   * @param _request the options of the user
   * @throws unless the engine overrides it
   */
  public backup(workload: StatefulWorkload, _request: DatabaseRequest): DatabaseTask {
    return refuse(
      workload,
      `the engine ${this.applicationName} has no backup of its own`,
      'a copy of a volume may be inconsistent while the server writes to it',
      'Leave backups out and use the tool of the engine, or override the method backup',
    );
  }

  /**
   * Returns the task that restores a backup into an empty database. The volume with the backup is mounted at
   * `/backups`, and the variable FILE has the file to restore. The task must not change a database that has data, and
   * has to succeed if it runs again.
   *
   * @param workload the StatefulSet
   * @param _request the options of the user
   * @throws unless the engine overrides it
   */
  public restore(workload: StatefulWorkload, _request: DatabaseRequest): DatabaseTask {
    return refuse(
      workload,
      `the engine ${this.applicationName} cannot restore a backup by itself`,
      'the new database would be empty',
      'Leave initialData out and use the tool of the engine, or override the method restore',
    );
  }

  /**
   * Returns a task that has to run once after the first start of the servers, such as forming a cluster. It has to
   * succeed if it runs again.
   *
   * @param _workload the StatefulSet
   * @param _request the options of the user
   * @returns undefined if the servers need no such step
   */
  public initialize(_workload: StatefulWorkload, _request: DatabaseRequest): DatabaseTask | undefined {
    return undefined;
  }

  /**
   * Returns the tasks that the servers need regularly, such as repairs. Each becomes a CronJob.
   *
   * @param _workload the StatefulSet
   * @param _request the options of the user
   */
  public maintenance(_workload: StatefulWorkload, _request: DatabaseRequest): MaintenanceTask[] {
    return [];
  }
}

/** Servers that need a majority or their last peers have to start together: in order, the first would wait forever. */
export function policyFor(model: ReadinessModel): kplus.PodManagementPolicy {
  return model === ReadinessModel.MAJORITY || model === ReadinessModel.PEERS_OF_LAST_RUN
    ? kplus.PodManagementPolicy.PARALLEL
    : kplus.PodManagementPolicy.ORDERED_READY;
}
