/** The steps that take the data folder of Bitnami's PostgreSQL to the official image, and back. */
import { shellWord } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import { ChartWorkload } from '../../release/chart-workload';
import { findStorage, requireStorage } from '../../release/volumes';
import { exec, execFile } from '../../steps/exec';
import { inlineScript, scriptFile, type ScriptValues } from '../../steps/script';
import { CannotAdopt, type EngineSteps } from '../adopter';
import { ifRunning, fileOwner } from '../shared/bitnami';

/** The old server, as scripts in its container see it. */
export interface OldServer {
  /** The mount of the claim, and the data folder. */
  readonly volume: string;
  readonly data: string;
  readonly port: string;
  /** The variables that may have the password of the superuser, or its file in NAME_FILE. */
  readonly passwords: readonly string[];
  readonly major: number;
}

/** The new server. */
export interface Target {
  readonly major: number;
  /** The release of Debian whose C library both images have. Without one, the data are dumped. */
  readonly debian?: number;
  readonly isEncrypted: boolean;
  /** Several servers have failover. */
  readonly replicas: number;
  /** Those that become arguments override ALTER SYSTEM. In the old server, ALTER SYSTEM overrode all of them. */
  readonly parameters: { readonly [name: string]: string };
}

/** The user of the official image. */
const USER = 999;

/** The suffixes of the ConfigMaps in which Patroni keeps its state. */
const PATRONI_STORE = ['config', 'leader', 'sync', 'failover'];

export function engineSteps(primary: ChartWorkload, old: OldServer, target: Target): EngineSteps {
  const { within } = requireStorage(primary, old.data);
  if (within === '' || /^(?:pgdata|\d+)(?:\/|$)/.test(within) || findStorage(primary, old.volume)?.within !== '') {
    throw new CannotAdopt(
      `the data of ${primary.name} lie in /${within} of their mount, where the steps cannot move ` +
        'them aside. Restore a dump to a new database',
    );
  }
  // The places of the engine, which follow the official image.
  const volume = target.major >= 18 ? '/var/lib/postgresql' : '/var/lib/postgresql/data';
  const folder = target.major >= 18 ? `${target.major}/docker` : 'pgdata';
  const steps = target.debian === undefined ? dumpSteps(primary, old, folder) : renameSteps(primary, old, folder);
  const forth = { ...steps.forth, proof: proofStep(primary, 'prove.sh', 'postgresql') };
  const files = {
    'check.sh': checkScript(old, target),
    'prove.sh': scriptFile('engines/postgresql/prove.sh', { volume }),
    ...steps.files,
  };
  if (target.replicas === 1) return { ...steps, forth, files };
  const { name, namespace } = primary;
  const others = Array.from({ length: target.replicas - 1 }, (_, index) => `${name}-${index + 1}`);
  return {
    ...steps,
    forth,
    back: { ...steps.back, beforeStop: ['sh switch-back.sh'] },
    files: { ...files, 'switch-back.sh': scriptFile('engines/postgresql/switch-back.sh', { namespace, name, others }) },
    created: PATRONI_STORE.map((suffix) => `configmap/${name}-${suffix}`),
  };
}

const CHECK = 'Check that the official image can take the data: version, password, extensions, locales, tablespaces';

/** The data folder stays, under the name `folder` within the claim. */
function renameSteps(primary: ChartWorkload, old: OldServer, folder: string): EngineSteps {
  const owner = fileOwner(primary);
  // At SIGTERM the server waits for its clients until it is killed. This ends their sessions, and writes a checkpoint.
  const fastShutdown = exec(primary, `pg_ctl stop -D ${shellWord(old.data)} -m fast`);
  return {
    forth: {
      checks: [{ words: `${CHECK}.`, commands: [execFile(primary, 'check.sh')] }],
      whileStopping: [`{ ${fastShutdown} 2> /dev/null || true; }`],
      move: {
        words: 'Rename the data directory, and give it to the user of the official image.',
        script: inlineScript('engines/postgresql/move.sh', { folder, user: USER }),
        owner: `${USER}:${USER}`,
        trial: {
          words: 'that the name of the new data directory is free',
          script: inlineScript('engines/postgresql/try-folder.sh', { folder }),
        },
      },
    },
    back: {
      move: {
        words: 'Rename the data directory, and give it to its old user.',
        script: inlineScript('engines/postgresql/move-back.sh', { folder, owner, name: primary.name }),
        owner,
      },
      proof: proofStep(primary, 'prove-back.sh'),
    },
    files: {
      'prove-back.sh': scriptFile('engines/postgresql/prove-back.sh', { ...connectionValues(old), volume: old.volume }),
    },
  };
}

/** The data are dumped, and restored into `folder` within the claim. */
function dumpSteps(primary: ChartWorkload, old: OldServer, folder: string): EngineSteps {
  const owner = fileOwner(primary);
  const values = { ...connectionValues(old), volume: old.volume };
  return {
    forth: {
      checks: [
        {
          words: `${CHECK}, room for the dump. Then dump the schema, for the next step.`,
          commands: [execFile(primary, 'check.sh'), execFile(primary, 'describe.sh')],
        },
      ],
      beforeStop: [ifRunning(primary, `${primary.name}-0`, execFile(primary, 'dump.sh'))],
      move: {
        words:
          'No official image can use this data directory, so restore the dump of the last step into a new one. It ' +
          'gets the settings of the old directory, such as default_text_search_config and the settings from ' +
          'ALTER SYSTEM, and the privileges in the schema public. Compare the rows of each table,' +
          ' the settings and the privileges. The time grows ' +
          'with the data. dump.sql and the old directory, in before-adopt, stay on the PVC until you delete them.',
        script: inlineScript('engines/postgresql/restore.sh', { folder, user: USER }),
        owner: `${USER}:${USER}`,
        trial: {
          words: 'that the new server can restore the schema, with the same settings and privileges',
          script: inlineScript('engines/postgresql/try-restore.sh', { folder, user: USER }),
        },
      },
    },
    back: {
      move: {
        words: 'Put the old data directory back. The new one stays on the PVC, in given-up-*.',
        script: inlineScript('engines/postgresql/restore-back.sh', { folder, owner }),
        owner,
      },
    },
    files: {
      'describe.sh': scriptFile('engines/postgresql/describe.sh', values),
      'dump.sh': scriptFile('engines/postgresql/dump.sh', { ...values, data: old.data }),
    },
    backLoses: 'what was written to the new servers',
  };
}

/** The values of connect-old.sh. */
const connectionValues = ({ port, passwords }: OldServer): ScriptValues => ({ port, password_variables: passwords });

function checkScript(old: OldServer, target: Target): string {
  const parameters = Object.entries(target.parameters).map(([name, value]) => `${name}=${value}`);
  return scriptFile('engines/postgresql/check.sh', {
    ...connectionValues(old),
    data: old.data,
    expected_major: old.major,
    debian: target.debian ?? '',
    is_encrypted: target.isEncrypted,
    // The construct sets the last two, unless the program does.
    arguments: [...parameters, 'max_wal_size=', 'wal_keep_size='],
  });
}

const proofStep = (primary: ChartWorkload, file: string, container?: string): Step => ({
  words: 'Prove that this is the same database, and that it goes on from the last checkpoint of the stopped server.',
  commands: [execFile(primary, file, { container })],
});
