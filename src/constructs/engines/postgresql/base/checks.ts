/** The refusals and warnings that all modes of PostgreSQL share. */
import { officialImage } from '../../../toolkit/images/official-image';
import { checkTag } from '../../../toolkit/images/release';
import { hasPlaceholder } from '../../../validation/placeholders';
import { refuse, warn } from '../../../validation/refuse';
import { StatefulWorkload } from '../../../workload/stateful-workload';

/** The oldest release that still gets fixes: https://www.postgresql.org/support/versioning/ */
const OLDEST_VERSION = 14;

const [DEBIAN_USER, ALPINE_USER] = ['postgres', 'postgres:alpine'].map(
  (image) => officialImage(image).securityContext.user,
);

/**
 * Variables and a folder that only the entry point of the image reads, when it creates the database. This engine does
 * not use it: https://hub.docker.com/_/postgres
 */
const IGNORED_VARIABLES = /^POSTGRES_(DB|USER|INITDB_.*)(_FILE)?$/;
const IGNORED_FOLDER = '/docker-entrypoint-initdb.d';

/** Warns of variables and volumes that only the entry point of the image would read. */
export function warnOfIgnored(workload: StatefulWorkload): void {
  const server = workload.containers.find(({ name }) => name === 'postgresql');
  const variables = Object.keys(server?.env.variables ?? {})
    .filter((name) => IGNORED_VARIABLES.test(name))
    .map((name) => `the variable ${name}`);
  const mounts = (server?.mounts ?? [])
    .filter(({ path }) => path.startsWith(IGNORED_FOLDER))
    .map(({ path }) => `a volume at ${path}`);
  for (const what of [...variables, ...mounts]) {
    warn(
      workload,
      `the server is given ${what}`,
      'only the entry point of the image reads it, and this engine does not run it',
      'Declare roles and databases with addDatabase, and let the application create its tables',
    );
  }
}

export function requireVersion(workload: StatefulWorkload, version: string): number {
  const release = Number(/^\d+/.exec(version)?.[0]);
  if (!(release >= OLDEST_VERSION)) {
    refuse(
      workload,
      `the PostgreSQL version is '${version}'`,
      'the paths of the image depend on the release, and releases before 14 are no longer maintained',
      "Write a version that begins with its release, such as '17' or '17.2'",
    );
  }
  checkTag(workload, 'PostgreSQL', version, '17');
  return release;
}

export const isAlpine = (image: string): boolean => image.includes('alpine');

/** The system user depends on the version of the engine. If `image` overrides the image, it may not match. */
export function requireUser(workload: StatefulWorkload, image: string): void {
  if (!isAlpine(image) || workload.securityContext.user !== DEBIAN_USER) return;
  warn(
    workload,
    `the servers run as user ${DEBIAN_USER}, and the image is '${image}'`,
    `PostgreSQL starts as a user that its image does not know only if that has nss_wrapper, and on Alpine its user is ${ALPINE_USER}`,
    "Write the version of the engine with 'alpine', such as '17-alpine'",
  );
}

/** Each standby needs a connection, and a new one needs a second connection while it copies the primary. */
export function requireSenders(workload: StatefulWorkload, replicas: number, senders: string): void {
  if (hasPlaceholder(senders) || replicas <= Number(senders)) return;
  refuse(
    workload,
    `PostgreSQL has ${replicas} servers and a max_wal_senders of ${senders}`,
    'there would be no connection left for the last standby to copy the primary',
    `Write at most ${senders} replicas, or raise it in the parameters of the engine: { max_wal_senders: '${replicas}' }`,
  );
}
