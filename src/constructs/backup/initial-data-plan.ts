/** The Job of the property `initialData`. */
import { Construct } from 'constructs';
import { asBuiltIn, isBuiltIn } from '../toolkit/base/built-in-engine';
import { ImportSpec, isContinuousSource, isImport, RestoreJob, RestoreSpec } from './backup-model';
import { bucketTransfer } from './bucket-transfer';
import { checkInitialData } from './check-initial-data';
import { planImport } from './import-plan';
import { BACKUPS, mountDumps } from './mounts';
import { INITIAL_DATA_VARIABLE } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { TaskPlan, Transfer } from '../model/contract/task-plan';
import { InitialDataSpec } from '../bucket/initial-data';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { script } from '../scripts/script';
import { ownerVariable } from '../toolkit/dumps/backup-task';
import { keepReferences } from '../toolkit/server/user-variables';
import { refuse } from '../validation/refuse';
import { values } from '../pod-parts/container-parts';

const STEPS = '/steps';
const ARCHIVE = '/archive';

/** An import reads all of its source at each attempt. */
const RETRIES = 3;

/** @throws if the property cannot work */
export function restoreJobOf(where: Construct, { engine, initialData }: StatefulDatabaseProps): RestoreJob | undefined {
  if (initialData === undefined) return undefined;
  checkInitialData(where, initialData, engine);
  const spec = initialData._spec;
  if (isContinuousSource(spec, engine)) return undefined;
  const claim = isImport(spec) ? undefined : (spec.claim ?? spec.scratchClaim);
  return { claim, plan: (servers) => planInitialData(servers, spec) };
}

function planInitialData(servers: Servers, spec: InitialDataSpec): TaskPlan {
  const { profile, scope, workload } = servers;
  const planRestore = spec.source === 'archive' ? planReplay : planOwnDump;
  const plan = isImport(spec) ? planImport(servers, spec) : planRestore(servers, spec);
  const download = plan.download ?? planDownload(servers, spec);
  const source = spec.source === 'own-dump' ? 'backups' : spec.source;
  const variables: { [name: string]: string } = { NAME: workload.name, FOLDER: BACKUPS, FILE: fileOf(spec) };
  const mounts = [...(plan.mounts ?? [])];
  const checksFirst = download !== undefined && profile.restore.checksFirst;
  if (checksFirst) {
    variables.FILLED_FLAG = `${STEPS}/is-filled`;
    mounts.push({ path: STEPS, volume: kplus.Volume.fromEmptyDir(scope, 'Steps', 'steps') });
  }
  return {
    ...plan,
    variables: { [INITIAL_DATA_VARIABLE]: source, ...variables, ...plan.variables },
    mounts,
    download,
    checksFirst,
    resources: spec.resources ?? restoreResources(servers),
    scheduling: spec.scheduling,
    retries: RETRIES,
  };
}

/** The variables with which the scripts choose among the backups. */
function choiceOf({ name, namespace, time }: RestoreSpec): TaskPlan['ownership'] {
  const choice = Object.entries({ FROM_NAME: name, FROM_NAMESPACE: namespace, UNTIL: time });
  const given = choice.flatMap(([variable, value]) => (value === undefined ? [] : [[variable, value]]));
  return { ...ownerVariable(), ...values(Object.fromEntries(given)) };
}

function planOwnDump(servers: Servers, spec: RestoreSpec): TaskPlan {
  const { engine, request, scope, workload } = servers;
  const task = engine.restore(workload, request);
  if (spec.file === undefined) requireNamedFile(servers);
  const mounts = [mountDumps(scope, 'restore', spec.claim ?? spec.scratchClaim)];
  return { role: 'restore', task, mounts, ownership: choiceOf(spec) };
}

function planReplay(servers: Servers, spec: RestoreSpec): TaskPlan {
  const { engine, request, scope, workload } = servers;
  const { bucket, claim, scratchClaim, time = 'latest' } = spec;
  const support =
    asBuiltIn(engine)?.archiveSupport?.(workload, request) ??
    refuse(
      scope,
      `the engine ${engine.applicationName} has InitialData.fromArchive`,
      'only PostgreSQL has written such an archive',
      'Write InitialData.fromBackups or InitialData.fromBackupsInClaim',
    );
  const mounts = [mountDumps(scope, 'restore', scratchClaim)];
  if (claim) {
    const volume = kplus.Volume.fromPersistentVolumeClaim(scope, 'Archive', claim, { name: 'wal', readOnly: true });
    mounts.push({ path: ARCHIVE, volume, readOnly: true });
  }
  const variables = {
    FILE: `${workload.name}-from-archive.sql.gz`,
    SCRATCH: `${BACKUPS}/.recovery-of-${workload.name}`,
    POINT_IN_TIME: time,
    ...(claim && { ARCHIVE }),
  };
  const download = bucket && bucketTransfer(servers, 'restore', { bucket }, support.download);
  return { role: 'restore', task: support.restore, mounts, variables, ownership: choiceOf(spec), download };
}

function planDownload(servers: Servers, spec: InitialDataSpec): Transfer | undefined {
  if (spec.source === 'server' || spec.bucket === undefined) return undefined;
  const access = { bucket: spec.bucket, encryptionSecretName: spec.encryptionSecretName };
  return bucketTransfer(servers, 'restore', access, script('bucket/download.sh'));
}

/** An encrypted file may be named as the bucket lists it. Empty for the newest backup, and for a server. */
function fileOf(spec: ImportSpec | RestoreSpec): string {
  if (spec.source === 'server' || spec.file === undefined) return '';
  return keepReferences(spec.encryptionSecretName === undefined ? spec.file : spec.file.replace(/\.enc$/, ''));
}

export function restoreResources({ profile, request }: Servers): kplus.ContainerResources | undefined {
  return profile.restore.isInMemory ? request.resources : undefined;
}

/** For a restore without a file. Only the scripts of this library know how to find the newest backup. */
export function requireNamedFile(servers: Servers): void {
  if (!isBuiltIn(servers.engine)) refuseFile(servers, '');
}

export function refuseFile({ scope }: Servers, file: string): never {
  return refuse(
    scope,
    `the backup to restore is '${file}'`,
    'the restore looks for a file with this name',
    "Write the name of a file, such as 'orders-20260102T030000Z.sql.gz'",
  );
}
