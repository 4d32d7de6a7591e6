/**
 * Bitnami's chart mariadb-galera. All servers stop, and start again from their folders as `Engine.mariadb`, which lets
 * the one with the most recent data go first.
 *
 * Source: libmariadbgalera.sh in github.com/bitnami/containers.
 */
import { markImageSettings, certificateOf, rootPassword } from '.';
import { configurationOf, settingsOf } from './settings';
import { checks, proof, run, checksScript, SCRIPT } from './steps';
import { kubectlIn, shellWord } from '../../../advice/kubectl';
import { call, unlessEmpty } from '../../program/code';
import type { ChartWorkload } from '../../release/chart-workload';
import { requireStorage } from '../../release/volumes';
import { inlineScript } from '../../steps/script';
import { type Adopter, CannotAdopt, type AsDatabase } from '../adopter';
import { fileOwner } from '../shared/bitnami';
import { exactVersion, requireSince, userOf } from '../shared/same-server';

const DATA = '/bitnami/mariadb/data';
/** The user of the official image. The scripts of the engine log in as it. */
const OWNER = '999:999';

export const galera: Adopter = {
  images: ['mariadb-galera'],
  takeOver([server]): AsDatabase {
    const version = exactVersion(server);
    requireSince(server, version, '10.11');
    requireSupport(server);
    const settings = settingsOf(server, 'mariadb', version);
    const certificate = certificateOf(
      server,
      ['CERT', 'KEY', 'CA'].map((name) => server.take(`MARIADB_TLS_${name}_FILE`)),
    );
    // The engine gives each setting a value, which this flag refuses.
    const { skip_host_cache: hasNoCache, ...configured } = configurationOf(server, settings);
    const configuration = {
      ...(certificate ? { require_secure_transport: 'OFF' } : {}),
      ...(hasNoCache ? { host_cache_size: '0' } : {}),
      ...configured,
    };
    server.markVariables(
      /MY_POD_NAME|MARIADB_(?:GALERA_\w+|ENABLE_TLS|ENABLE_LDAP)/,
      'replaced',
      'the servers find each other, and choose the first one, by themselves',
    );
    server.markMounts(/\/\.bootstrap$/, 'replaced', 'only the scripts of the image used it');
    if (server.commandLine.join(' ').includes('mariadb-galera/run.sh')) {
      server.mark(['command'], 'replaced', 'the construct has its own');
    }
    const metrics = markImageSettings(server, 'MARIADB');
    return {
      primary: server,
      dataPath: DATA,
      engine: call('Engine.mariadb', { version, configuration: unlessEmpty(configuration) }),
      replicas: server.replicas,
      credentials: { password: rootPassword(server, 'MARIADB') },
      certificate,
      props: { metrics: metrics || undefined },
      ports: { mysql: 3306, galera: 4567, ist: 4568, sst: 4444, ...(metrics ? { metrics: 9104 } : {}) },
      steps: {
        forth: {
          checks: [
            ...checks(server),
            {
              words: 'Create the account mysql@localhost, which only the user of the new servers can use.',
              commands: [run(server, 'administrator')],
            },
          ],
          beforeStop: leaveFirst(server),
          move: {
            words: 'Give the files to the user of the official image.',
            script: inlineScript('engines/mysql/galera-move.sh', { owner: OWNER }),
            owner: OWNER,
          },
          proof: proof(server, 'mariadb', []),
        },
        back: {
          beforeStop: leaveFirst(server),
          move: {
            words: 'Give the files back, and empty the list of addresses that may join.',
            script: inlineScript('engines/mysql/galera-move-back.sh', { owner: fileOwner(server) }),
            owner: fileOwner(server),
          },
          proof: proof(server, server.containerName, []),
        },
        files: {
          [SCRIPT]: checksScript({ product: 'mariadb', version, user: userOf(server), dataPath: DATA, configuration }),
        },
      },
      // Bitnami's image then does not start by itself in a rollback.
      notTried:
        server.spec.podManagementPolicy === 'Parallel' ? 'Galera with podManagementPolicy: Parallel' : undefined,
    };
  },
};

function requireSupport(server: ChartWorkload): void {
  const instead = 'Deploy a StatefulDatabase under another name, and load a dump into it';
  const { subPath, within } = requireStorage(server, DATA);
  if (subPath !== undefined || within !== 'data') {
    throw new CannotAdopt(`StatefulSet ${server.name} has its data in a subPath of its PVCs. ${instead}`);
  }
  if (server.peek('MARIADB_ENABLE_LDAP') === 'yes') {
    throw new CannotAdopt(`the users of StatefulSet ${server.name} are in LDAP, which the official image cannot ask`);
  }
}

/**
 * After a stop, Bitnami's image starts only if ordinal 0 was the last to leave, because the others wait for its turn.
 * So it also holds if the migration is given up before the new servers have run. They leave one at a time: two at once
 * can take the majority with them, and ordinal 0 then does not count as the last.
 */
function leaveFirst(server: ChartWorkload): string[] {
  const set = `statefulset ${shellWord(server.name)}`;
  const steps = server.pods
    .map((pod, ordinal) => [
      `{ test "\${replicas:-0}" -le ${ordinal} || ${kubectlIn(server, `scale ${set} --replicas=${ordinal}`)}; }`,
      kubectlIn(server, `wait pod ${shellWord(pod)} --for=delete --timeout=600s`),
    ])
    .slice(1)
    .reverse()
    .flat();
  if (steps.length === 0) return [];
  return [`replicas=$(${kubectlIn(server, `get ${set} --ignore-not-found -o 'jsonpath={.spec.replicas}'`)})`, ...steps];
}
