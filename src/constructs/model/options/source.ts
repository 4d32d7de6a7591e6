import { IConstruct } from 'constructs';
import { Bucket } from '../../bucket/bucket';
import { madeBy } from '../../validation/factory-call';

/** Options of `Source.backups`. */
export interface SourceBackupsOptions {
  /**
   * The name of the database that writes the backups.
   *
   * @default - the name of the follower
   */
  readonly name?: string;

  /**
   * The history, if several databases with that name write to the bucket.
   *
   * @default - the newest one when the follower starts. If that is in doubt, the follower waits and lists them
   */
  readonly history?: string;

  /**
   * The `encryptionSecretName` of the backups.
   *
   * @default - they are not encrypted
   */
  readonly encryptionSecretName?: string;
}

/** The database or the backups that a PostgreSQL with failover follows. */
export class Source {
  /**
   * Streams from a database of the same app and cluster, in any namespace. The follower gets its passwords.
   *
   * @param database the StatefulDatabase
   */
  public static database(database: IConstruct): Source {
    return madeBy('Source.database', { database }, new Source(database));
  }

  /**
   * Replays the continuous backups of a database, which can be in another cluster.
   *
   * @param bucket the bucket of its `backups`. The key needs to read only
   * @param options the name of that database, and its passphrase
   */
  public static backups(bucket: Bucket, options: SourceBackupsOptions = {}): Source {
    return madeBy('Source.backups', { bucket, ...options }, new Source(undefined, { ...options, bucket }));
  }

  /** @internal */
  public readonly _database?: IConstruct;

  /** @internal */
  public readonly _backups?: SourceBackupsOptions & { readonly bucket: Bucket };

  private constructor(database?: IConstruct, backups?: Source['_backups']) {
    this._database = database;
    this._backups = backups;
  }
}

/** The condition under which a follower is promoted. */
export enum Takeover {
  /** For a follower of a bucket: when its source has stopped its writes, and the follower has all of them. */
  PLANNED = 'planned',

  /** With the data that it has, once its source is silent. The writes that it lacks are lost. */
  AFTER_LOSS = 'after-loss',
}
