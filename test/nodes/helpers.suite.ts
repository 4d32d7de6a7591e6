/** Goal: each stand-in has the release of its helper that users get, or the release that the status page names. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { Cluster } from './cluster';
import { Image } from './image';
import { HELPERS } from '../../src/images/helpers';
import { natsImage } from '../engines/nats/images';
import { postgresqlImage } from '../engines/postgresql/images';
import { exporter, javaAgent } from '../engines/shared/exporter';
import { OTHER_RELEASES, RELEASES_OF_HELPERS } from '../engines/shared/helper-releases';
import type { installed } from '../engines/shared/servers';

/** A command that prints the release. */
const COMMANDS: { readonly [program: string]: readonly string[] } = {
  'Patroni': ['patroni', '--version'],
  'pgBackRest': ['pgbackrest', 'version'],
  'PgBouncer': ['pgbouncer', '--version'],
  'curl': ['curl', '--version'],
  'HAProxy': ['haproxy', '-v'],
  'BusyBox': ['busybox'],
  'rclone': ['rclone', 'version'],
  'restic': ['restic', 'version'],
  'natscli': ['nats', '--version'],
  'opentelemetry-javaagent': ['unzip', '-p', '/javaagent.jar', 'META-INF/MANIFEST.MF'],
};

function imageOf(name: string): Image {
  if (name.includes('autoinstrumentation')) return { ...javaAgent(), programs: undefined };
  return name.includes('nats') ? natsImage(name) : postgresqlImage(name);
}

const PROGRAMS = Object.values(HELPERS).flatMap(({ image, programs }) =>
  Object.keys(programs).map((program) => ({ image, program })),
);
const releaseOf = (program: string): RegExp =>
  new RegExp(`[\\sv]${(OTHER_RELEASES[program] ?? RELEASES_OF_HELPERS[program]).replaceAll('.', '\\.')}\\b`);

let cluster: Cluster;
beforeAll(() => {
  cluster = new Cluster({ imageOf });
});
afterAll(() => cluster.end());

test.each(PROGRAMS.filter(({ program }) => program in COMMANDS))('$program', async ({ image, program }) => {
  const containers = [{ name: 'helper', image, command: COMMANDS[program] }];
  const { stdout, stderr } = await cluster.run(program.toLowerCase(), { spec: { containers } });
  expect(stdout + stderr).toMatch(releaseOf(program));
});

// `go install` does not tell these programs their release.
test.each(PROGRAMS.filter(({ program }) => !(program in COMMANDS)))('$program', ({ program }) => {
  const folder = exporter(program as Parameters<typeof installed>[0]).folders!['/opt/bin'];
  const build = execFileSync('go', ['version', '-m', join(folder, program)], { encoding: 'utf8' });
  expect(/^\tmod\t.*$/m.exec(build)![0]).toMatch(releaseOf(program));
});
