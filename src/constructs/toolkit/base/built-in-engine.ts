import { IConstruct } from 'constructs';
import { DatabaseEngine } from '../../model/contract/database-engine';
import { EngineProfile } from '../../model/contract/engine-profile';
import { ConnectOptions } from '../../model/options/connect-options';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** An engine of this library. */
export abstract class BuiltInEngine extends DatabaseEngine {
  public abstract readonly profile: EngineProfile;

  /** Whether `image` is a name that the program has written in the options of the engine. */
  public readonly hasImageOfUser: boolean = false;

  /** @internal */
  public get _isBuiltIn(): boolean {
    return true;
  }

  /** Runs when the servers have all containers of the library, also the exporter. */
  public finishPods?(workload: StatefulWorkload): void;

  /** Warns of options that a tested driver ignores. */
  public checkDriver?(where: IConstruct, options: ConnectOptions): void;
}

export const isBuiltIn = (engine: DatabaseEngine): engine is BuiltInEngine => engine._isBuiltIn;
