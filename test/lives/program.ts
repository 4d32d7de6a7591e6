/** The cdk8s program of a life, and its edits. */
import { ApiObject, Chart, Cron, JsonPatch, Size } from 'cdk8s';
import { Subject } from './subjects';
import { Backups, Driver, Engine, PasswordOptions, InitialData } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { addDeployment, addServers, chartFor } from '../application/charts';
import { PROGRAM } from '../fixture/client';
import { addClient } from '../fixture/program';

/**
 * A rotation raises a version, and a revocation ends all earlier ones. Each other edit switches something on, and the
 * next time off.
 */
export const EDITS = [
  'rotation',
  'revocation',
  'rotation with revocation',
  'cache rotation',
  'certificate',
  'cache certificate',
  'replicas',
  'cache replicas',
  'setting',
  'cache setting',
  'mistake',
  'reader',
  'pooler',
  'extension',
] as const;
export type Edit = (typeof EDITS)[number];

export interface Program {
  readonly release: number;
  /** All edits since the first commit. */
  readonly edits: readonly Edit[];
  readonly hasRestore?: boolean;
  /** The `oldestPasswordVersion` that `plan` has advised, in place of that of the edits. */
  readonly advisedVersion?: number;
}

export function editsFor({ mistake, hasPoolerAndExtensions, hasSentinel }: Subject): Edit[] {
  const lacking: Edit[] = [];
  if (!mistake) lacking.push('mistake');
  if (!hasPoolerAndExtensions) lacking.push('pooler', 'extension');
  if (!hasSentinel) lacking.push(...EDITS.filter((edit) => edit.startsWith('cache')));
  return EDITS.filter((edit) => !lacking.includes(edit));
}

export const hasMistake = ({ edits }: Program): boolean => edits.includes('mistake');

function versionsOf({ edits, advisedVersion }: Program): PasswordOptions {
  let passwordVersion = 1;
  let isRevoked = false;
  for (const edit of edits.filter((each) => /^(rotation|revocation)/.test(each))) {
    if (edit.startsWith('rotation')) passwordVersion++;
    isRevoked = edit.endsWith('revocation');
  }
  return { passwordVersion, oldestPasswordVersion: advisedVersion ?? (isRevoked ? passwordVersion : undefined) };
}

/** The life starts each backup itself. */
const NEVER = Cron.schedule({ minute: '0', hour: '0', day: '29', month: '2' });

export function chartOf(subject: Subject, namespace: string, program: Program): Chart {
  const { release, edits, hasRestore } = program;
  const count = (edit: Edit): number => edits.filter((each) => each === edit).length;
  const isOn = (edit: Edit): boolean => count(edit) % 2 === 1;
  const chart = chartFor({ namespace });
  const api = addApi(chart, `shop-${subject.id}:${release}`);
  const claim = new kplus.PersistentVolumeClaim(chart, 'backups', {
    metadata: { name: 'backups' },
    storage: Size.gibibytes(1),
    accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
  });

  const settings = { ...(isOn('setting') && subject.setting), ...(isOn('mistake') && subject.mistake) };
  const servers = addServers(chart, 'db', subject.engine(settings), {
    replicas: subject.replicas[count('replicas') % 2],
    tlsSecretName: isOn('certificate') ? 'db-tls' : undefined,
    resources: { memory: { limit: Size.gibibytes(1) } },
    backups: Backups.toClaim(claim, { schedule: NEVER }),
    initialData: hasRestore ? InitialData.fromBackupsInClaim(claim) : undefined,
  });
  const shop = servers.addDatabase('shop', versionsOf(program));
  shop.connect(api, { url: 'DATABASE_URL', driver: Driver.NODE });
  shop.migrate(api, { command: subject.migration });
  // Without workers, the client is only a bulk writer.
  const writer = addClient(chart, subject.id, { command: [PROGRAM, 'record'], imagePullPolicy: 'IfNotPresent' });
  writer.addJsonPatch(JsonPatch.replace('/spec/replicas', 1));
  shop.connect(writer);
  if (isOn('reader')) shop.addReader('reports');
  if (isOn('extension')) shop.addExtension('pg_trgm');
  if (isOn('pooler')) servers.addPooler({ replicas: 1 });

  const configuration = isOn('cache setting') ? { 'tcp-keepalive': '60' } : undefined;
  const cache = addServers(chart, 'cache', Engine.valkey({ version: '9.1', configuration }), {
    replicas: subject.hasSentinel && !isOn('cache replicas') ? 3 : 1,
    tlsSecretName: isOn('cache certificate') ? 'cache-tls' : undefined,
    resources: { memory: { limit: Size.mebibytes(256) } },
  });
  const keys = cache.addDatabase('shop', { passwordVersion: 1 + count('cache rotation') });
  keys.connect(api, { url: 'REDIS_URL', driver: Driver.NODE });
  return chart;
}

function addApi(chart: Chart, image: string): ApiObject {
  const port = 8080;
  const spec = { selector: { app: 'api' }, ports: [{ port }] };
  new ApiObject(chart, 'service', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'api' }, spec });
  const readinessProbe = { tcpSocket: { port }, periodSeconds: 2 };
  const resources = { requests: { cpu: '250m' } };
  return addDeployment(chart, 'api', {
    containers: [{ name: 'api', image, readinessProbe, resources }],
  });
}
