/**
 * The configuration files of pgBackRest. repository.sh adds the keys.
 *
 * @see https://pgbackrest.org/configuration.html
 */
import { Duration } from 'cdk8s';
import { folderOf, placeOf, Repository, Source } from './repository';
import { AzureBucketOptions, BucketSpec, DEFAULT_REGION, S3BucketOptions } from '../../../bucket/bucket';

type Settings = { readonly [name: string]: string | number | undefined };

const COMMON = {
  // The scripts read its standard output.
  'log-level-console': 'off',
  'log-level-stderr': 'warn',
  // The root file system is read-only.
  'log-level-file': 'off',
  'lock-path': '/dev/shm/pgbackrest',
  'spool-path': '/dev/shm/pgbackrest',
};

const WRITING = {
  'compress-type': 'zst',
  'repo1-bundle': 'y',
  'repo1-block': 'y',
  'start-fast': 'y',
  // push.sh makes `archive_mode=always` safe.
  'archive-mode-check': 'n',
  // Seconds that a backup waits for its WAL, behind the backlog of an import.
  'archive-timeout': 900,
};

/** No server runs beside a restore, whereas a backup shares the limits of the primary, and has one process. */
const RESTORING = { 'process-max': 4 };
/** The fastest level, because the archive has to keep up with the server. */
const ARCHIVING = { 'compress-level': 1 };

/** pgBackRest warns at each backup if it has no retention. */
const KEEP_ALL = { 'repo1-retention-full': 9_999_999 };

export interface OwnOptions {
  readonly retention?: Duration;
  readonly mayStartEmpty?: boolean;
}

/** @param keys the folder with the entries of the Secrets */
export function backupSettings(own: Repository, keys: string, { retention, mayStartEmpty }: OwnOptions): string {
  return formatSections({
    'global': { ...repositorySettings(own), ...WRITING, ...expirySettings(retention) },
    'global:archive-push': ARCHIVING,
    'global:restore': RESTORING,
    'cdk8s-stateful': { 'place': placeOf(own), keys, 'may-start-empty': mayStartEmpty ? 'true' : undefined },
  });
}

export function sourceSettings(source: Source, keys: string): string {
  return formatSections({
    'global': repositorySettings(source),
    'global:restore': RESTORING,
    'cdk8s-stateful': { place: placeOf(source), keys, history: source.history, time: source.time },
  });
}

function expirySettings(retention: Duration | undefined): Settings {
  if (retention === undefined) return KEEP_ALL;
  return {
    'repo1-retention-full-type': 'time',
    'repo1-retention-full': retention.toDays(),
    // Otherwise the list of the files of each backup stays forever.
    'repo1-retention-history': 0,
  };
}

function repositorySettings(repository: Repository): Settings {
  const spec = repository.bucket._spec;
  return {
    ...COMMON,
    'repo1-type': spec.store,
    'repo1-path': `/${folderOf(repository)}`,
    'repo1-cipher-type': repository.encryptionSecretName && 'aes-256-cbc',
    ...storeSettings(spec),
  };
}

function storeSettings(spec: BucketSpec): Settings {
  switch (spec.store) {
    case 's3':
      return s3Settings(spec);
    case 'gcs':
      return {
        'repo1-gcs-bucket': spec.name,
        'repo1-gcs-endpoint': withoutHttps(spec.endpoint),
        'repo1-gcs-key-type': spec.secretName === undefined ? 'auto' : 'service',
      };
    case 'azure':
      return azureSettings(spec);
  }
}

function s3Settings({ endpoint, name, region = DEFAULT_REGION, secretName }: S3BucketOptions): Settings {
  const domain = region.startsWith('cn-') ? 'amazonaws.com.cn' : 'amazonaws.com';
  // The certificate of AWS covers only one label before its own name.
  const isInHostName = endpoint === undefined && !name.includes('.');
  return {
    'repo1-s3-bucket': name,
    'repo1-s3-region': region,
    'repo1-s3-endpoint': withoutHttps(endpoint) ?? `s3.${region}.${domain}`,
    'repo1-s3-uri-style': isInHostName ? 'host' : 'path',
    'repo1-s3-key-type': secretName === undefined ? 'auto' : 'shared',
  };
}

/** pgBackRest puts the account before the host name, or else at the beginning of the path. */
function azureSettings({ account, endpoint, name }: AzureBucketOptions): Settings {
  const withoutAccount = endpoint?.replace(`://${account}.`, '://');
  const isInHostName = endpoint === undefined || withoutAccount !== endpoint;
  return {
    'repo1-azure-account': account,
    'repo1-azure-container': name,
    'repo1-azure-endpoint': withoutHttps(withoutAccount),
    'repo1-azure-uri-style': isInHostName ? 'host' : 'path',
  };
}

/** Releases before 2.58 know only HTTPS, and take no scheme for some stores. */
const withoutHttps = (endpoint?: string): string | undefined => endpoint?.replace(/^https:\/\//i, '');

function formatSections(sections: { readonly [name: string]: Settings }): string {
  const lines: string[] = [];
  for (const [section, settings] of Object.entries(sections)) {
    const given = Object.entries(settings).filter(([, value]) => value !== undefined);
    lines.push(`[${section}]`, ...given.map((entry) => entry.join('=')));
  }
  return `${lines.join('\n')}\n`;
}
