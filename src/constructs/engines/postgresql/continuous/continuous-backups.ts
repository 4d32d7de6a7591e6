/**
 * The containers, files and settings for `backups` and `InitialData.fromBackups`. Buckets and the recovery target are in the
 * ConfigMap, so a merge reaches a restore that has refused, and a new retention restarts no server.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/continuous-backups.md
 */
import { backupSettings, sourceSettings } from './bucket-settings';
import { takeIdentity } from './identity';
import { keyFolder, keyMounts, keyUseOf } from './keys';
import { COPY_FOLDER, copyPgbackrest } from './pgbackrest-copy';
import { ownRepository, placeOf, repositoriesOf, Repository, Source, sourceRepository } from './repository';
import { requireSoleArchive } from './sole-archive';
import { CONTINUOUS_BACKUPS_ANNOTATION, CONTINUOUS_SOURCE_ANNOTATION } from '../../../../manifest/annotations';
import { formatAssignments } from '../../../../manifest/assignments';
import * as kplus from '../../../kplus';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { PINNED, script } from '../../../scripts/script';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { ContainerParts } from '../container-parts';
import { PostgresqlOptions } from '../options';
import { scratchSettings } from '../parameters';
import { CONFIGURATION } from '../paths';
import { patroniImageOf } from '../server/patroni-copy';

type Files = { [name: string]: string };

/** The values of repository.sh. */
export const REPOSITORY_VALUES = { configuration: CONFIGURATION, copy_folder: COPY_FOLDER };

/** The name of the session that a primary holds while its bucket could not restore the latest writes. */
export const ALERT_SESSION = 'cdk8s-stateful-not-restorable';

/** The values by which request-backup.sh and take-backups.sh meet. */
export const REQUEST_VALUES = { request_name: 'cdk8s-stateful-backup', report_file: 'cdk8s-stateful-report' };

const [OWN_FILE, SOURCE_FILE, FOLLOWED_FILE] = ['backups.ini', 'initial-data.ini', 'source.ini'];

/** Running pods read these files of the ConfigMap. */
export const BUCKET_FILES = [OWN_FILE, SOURCE_FILE, FOLLOWED_FILE];

/** Further files in the data folder. restore.sh deletes the source's files by their prefix. */
export const [RESTORE_MARK, LIBC_FILE] = ['cdk8s-stateful-restore', 'cdk8s-stateful-libc'];

/** pgBackRest takes no backup unless the archive_command contains its name. */
const PUSH = 'pgbackrest-push.sh';

export class ContinuousBackups {
  /** Undefined if the database uses no bucket in this way. */
  public static of(workload: StatefulWorkload, request: DatabaseRequest): ContinuousBackups | undefined {
    return repositoriesOf(workload.name, request).length > 0 ? new ContinuousBackups(workload, request) : undefined;
  }

  private readonly own?: Repository;
  private readonly source?: Source;

  private constructor(
    private readonly workload: StatefulWorkload,
    private readonly request: DatabaseRequest,
  ) {
    this.own = ownRepository(workload.name, request);
    this.source = sourceRepository(workload.name, request);
  }

  /**
   * Standbys archive, too, because a lost primary may not have archived its last segments. They get no restore_command:
   * a store that is down would hold up their promotion.
   */
  public get parameters(): Files {
    if (!this.own) return {};
    return { archive_mode: 'always', archive_command: `sh ${PINNED}/${PUSH} %p`, archive_timeout: '1min' };
  }

  /** patroni.sh and member.py run those that exist. */
  public get scripts(): Files {
    const values = { ...REPOSITORY_VALUES, restore_mark: RESTORE_MARK };
    const restore = { 'restore.sh': script('postgresql/continuous/restore.sh', { ...values, libc_file: LIBC_FILE }) };
    if (!this.own) return restore;
    const loopValues = { ...values, ...REQUEST_VALUES, libc_file: LIBC_FILE, alert_name: ALERT_SESSION };
    return {
      ...restore,
      [PUSH]: script('postgresql/continuous/push.sh', values),
      'take-backups.sh': script('postgresql/continuous/take-backups.sh', loopValues),
      'list-backups.sh': script('postgresql/continuous/list-backups.sh', REPOSITORY_VALUES),
    };
  }

  public get files(): Files {
    const { own, source } = this;
    const { backups, mayStartEmpty } = this.request;
    const options = { retention: backups?._options.retention, mayStartEmpty };
    const files: Files = {};
    if (own) files[OWN_FILE] = backupSettings(own, keyFolder('backups'), options);
    if (source)
      files[this.request.follows ? FOLLOWED_FILE : SOURCE_FILE] = sourceSettings(
        source,
        keyFolder(keyUseOf(source, own)),
      );
    return files;
  }

  /** Adds the init container that copies pgBackRest. Returns the mounts of the containers that run it. */
  public addCopy(options: PostgresqlOptions, common: ContainerParts['common']): kplus.VolumeMount[] {
    const { own, workload } = this;
    for (const repository of repositoriesOf(workload.name, this.request)) takeIdentity(workload, repository);
    if (own) requireSoleArchive(workload, options);
    this.annotate();
    const { copy, mount } = copyPgbackrest(workload, patroniImageOf(options));
    const { image, command, mounts } = copy;
    workload.addInitContainer({ ...common, name: 'pgbackrest', image, command, volumeMounts: mounts });
    return own ? [mount, ...keyMounts(workload, 'backups', own)] : [mount];
  }

  /** The keys of another database's bucket reach the server only if it follows that bucket. */
  public equipRestore([container, server]: readonly kplus.Container[], { parameters }: PostgresqlOptions): void {
    const { own, source, workload } = this;
    const options = scratchSettings(parameters).join('\n');
    if (options !== '') container.env.addVariable('REPLAY_OPTIONS', kplus.EnvValue.fromValue(options));
    if (source === undefined || keyUseOf(source, own) === 'backups') return;
    for (const { path, volume } of keyMounts(workload, 'initial-data', source)) {
      for (const each of this.request.follows ? [container, server] : [container])
        each.mount(path, volume, { readOnly: true });
    }
  }

  private annotate(): void {
    const { own, source, workload } = this;
    if (own) {
      const retention = this.request.backups!._options.retention?.toDays();
      const facts = { place: placeOf(own), retention, encryption: own.encryptionSecretName };
      workload.metadata.addAnnotation(CONTINUOUS_BACKUPS_ANNOTATION, formatAssignments(facts));
    }
    if (source && !this.request.follows) {
      const facts = { place: placeOf(source), history: source.history, time: source.time };
      workload.metadata.addAnnotation(CONTINUOUS_SOURCE_ANNOTATION, formatAssignments(facts));
    }
  }
}
