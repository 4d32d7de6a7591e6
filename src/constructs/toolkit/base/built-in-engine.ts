import { Size } from 'cdk8s';
import { IConstruct } from 'constructs';
import { AccountSupport, ApplicationDatabase, Declared, UnmetNeed } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseEngine } from '../../model/contract/database-engine';
import { EngineProfile } from '../../model/contract/engine-profile';
import { Issuance } from '../../model/contract/issuance';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { ArchiveSupport, TaskPlan } from '../../model/contract/task-plan';
import { ConnectOptions } from '../../model/options/connect-options';
import { ClientService } from '../../workload/options/client-service';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** An engine of this library. An engine lacks the optional members of the features that it does not have. */
export abstract class BuiltInEngine extends DatabaseEngine {
  public abstract readonly profile: EngineProfile;

  /** Whether `image` is a name that the program has written in the options of the engine. */
  public readonly hasImageOfUser: boolean = false;

  /** The memory limit that the options of a cache name. */
  public readonly cacheMemory?: Size;

  /** Whether the settings let the servers drop any data. */
  public readonly isCache: boolean = false;

  /** With it, the database issues a certificate for itself, unless the program names one. */
  public readonly issuance?: Issuance;

  /** The entries of the option `databases`, for an engine whose servers create them when they start. */
  public readonly databases?: readonly ApplicationDatabase[];

  /** A Service for the servers that take no writes. It is created only if the program names it. */
  public readonly standbyService?: ClientService;

  /** For an engine whose running servers apply declared databases and roles. */
  public accountSupport?(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport;

  /** What the program has to change first, if these servers lack their `accountSupport`. */
  public stepToAccounts?(request: DatabaseRequest): string | undefined;

  /** The variables and the URL with which a client connects. */
  public clientSettings?(workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings;

  /** The names that its settings give the servers, which a certificate that the database issues needs too. */
  public announcedNames?(workload: StatefulWorkload, request: DatabaseRequest): string[];

  /** Warns of options that a tested driver ignores. */
  public checkDriver?(where: IConstruct, options: ConnectOptions): void;

  /** The options that work only together with another one, which is missing. */
  public unmetNeeds?(request: DatabaseRequest, declared: Declared): UnmetNeed[];

  /** The task that restores the newest backup into a server in its own pod, in the folder SCRATCH, and checks it. */
  public verify?(): DatabaseTask;

  /** The tasks `backup` and `verify` of continuous backups. */
  public continuousTasks?(workload: StatefulWorkload, request: DatabaseRequest): TaskPlan[];

  /** For an engine that can replay a WAL archive. */
  public archiveSupport?(workload: StatefulWorkload, request: DatabaseRequest): ArchiveSupport;

  /** The parameters that a follower needs at least as high as its source. */
  public readonly standbyLimits?: { readonly [name: string]: number };

  /** Adds the scripts that both a follower and its source need. It changes no pod, and may be called again. */
  public addFollowerScripts?(workload: StatefulWorkload): void;

  /** Runs when the servers have all containers of the library, also the exporter. */
  public finishPods?(workload: StatefulWorkload): void;
}

export const isBuiltIn = (engine: DatabaseEngine): engine is BuiltInEngine => engine instanceof BuiltInEngine;

/** Undefined for `Engine.custom`, and for a user's subclass. */
export const asBuiltIn = (engine: DatabaseEngine): BuiltInEngine | undefined =>
  isBuiltIn(engine) ? engine : undefined;

/** The Services that a program can name. */
export function namedServices(engine: DatabaseEngine, request: DatabaseRequest): ClientService[] {
  const standbys = asBuiltIn(engine)?.standbyService;
  return [...engine.clientServices(request), ...(standbys ? [standbys] : [])];
}
