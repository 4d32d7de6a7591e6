// The steps that the jobs for GitHub and GitLab have in common.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Without the token, because code of the pull request runs if it synthesizes manifests. */
const { STATEFUL_TOKEN: _token, ...env } = process.env;

const words = (text = '') => text.split(/\s+/).filter(Boolean);

export const PATH = env.STATEFUL_PATH || '.';
export const OPTIONS = words(env.STATEFUL_OPTIONS);
const FETCHES = env.STATEFUL_FETCH === 'true' || OPTIONS.includes('--fetch');

/** The output of git, or undefined if it fails. */
export function git(...args) {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', env });
  return status === 0 ? stdout.trim() : undefined;
}

/** The user's command, or the program of this checkout, which is built once for a job. */
function commandIn(temporary) {
  if (words(env.STATEFUL_COMMAND).length > 0) return words(env.STATEFUL_COMMAND);
  const build = fileURLToPath(new URL('build.mjs', import.meta.url));
  // A job can use two versions of the action, which have folders of their own.
  const folder = join(temporary, `cdk8s-stateful${dirname(build).replace(/\W+/g, '-')}`);
  const program = join(folder, 'lib', 'cli', 'index.js');
  if (!existsSync(program)) execFileSync(process.execPath, [build, folder], { stdio: 'inherit', env });
  return [process.execPath, program];
}

/** Whether the job has logins for charts, or fetches: by its inputs, or by the settings of the target branch. */
function mayFetch(base) {
  if (FETCHES || env.CDK8S_STATEFUL_CREDENTIALS) return true;
  const lines = git('grep', '-h', '-w', 'fetch', base, '--', ':(top,glob)**/cdk8s-stateful.yaml') ?? '';
  // The job has no parser for YAML, so every other spelling counts as true.
  return lines.split('\n').some((line) => !/^\s*(?:$|#|fetch: +false\b)/.test(line));
}

const hasApp = (commit) => /(?:^|\/)cdk8s\.yaml$/m.test(git('ls-tree', '-r', '--name-only', commit) ?? '');

/** The folders with a cdk8s.yaml whose manifests are checked and are not there yet. */
function appsToSynthesize(base) {
  // A workflow on pull_request_target has the secrets of the repository.
  if (OPTIONS.includes('--no-render') || env.GITHUB_EVENT_NAME === 'pull_request_target') return [];
  // A pull request must not get its code run beside the logins for charts by adding the first app.
  if (base !== undefined && mayFetch(base) && !hasApp(base)) return [];
  const isIn = (folder, path) => !relative(folder, path).startsWith('..');
  return (git('ls-files', '-z', ':(glob)**/cdk8s.yaml') ?? '')
    .split('\0')
    .filter(Boolean)
    .flatMap((file) => {
      const [, name = 'dist'] = /^output:[ \t]*["']?([^"'\s#]+)/m.exec(readFileSync(file, 'utf8')) ?? [];
      const output = join(dirname(file), name);
      return !existsSync(output) && (isIn(PATH, output) || isIn(output, PATH)) ? [dirname(file)] : [];
    });
}

/** A failure shows in the reports, which name the app as not synthesized. */
const runIn = (cwd, command) =>
  spawnSync(command, { cwd, env: { ...env, CDK8S_STATEFUL_CREDENTIALS: undefined }, shell: true, stdio: 'inherit' });

/** Runs `npm ci` where the app or its workspace has its lock file, unless the job has installed the packages. */
function install(app) {
  for (let folder = resolve(app); !relative('.', folder).startsWith('..'); folder = dirname(folder)) {
    if (existsSync(join(folder, 'node_modules'))) return;
    if (existsSync(join(folder, 'package-lock.json'))) return void runIn(folder, 'npm ci --no-audit --no-fund');
    if (folder === dirname(folder)) return;
  }
}

/**
 * Runs `plan`, if there is a commit to compare with, and `prove`. Returns their exit codes by their names.
 *
 * @param outputsOf the values of --output for a command
 */
export function check({ base, temporary, outputsOf }) {
  const [program, ...first] = commandIn(temporary);
  const run = (name, ...args) => {
    const outputs = outputsOf(name).flatMap((output) => ['--output', output]);
    // `prove` knows no old version, so a pull request would choose the addresses that it contacts.
    const fetch = FETCHES && (name === 'plan' || base === undefined) ? ['--fetch'] : [];
    const options = [...OPTIONS.filter((option) => option !== '--fetch'), ...fetch];
    const { status, error } = spawnSync(program, [...first, name, ...args, ...options, ...outputs], {
      stdio: 'inherit',
      env,
    });
    if (error) throw error;
    return status;
  };
  const apps = appsToSynthesize(base);
  apps.forEach(install);
  // `prove` reads the output of the new version. `plan` synthesizes both versions in copies.
  for (const app of apps) runIn(app, 'npx --no-install cdk8s synth --no-check-upgrade');
  return { ...(base !== undefined && { plan: run('plan', base, PATH) }), prove: run('prove', PATH) };
}

/**
 * A job fails for a finding (1), a mistake in a file or an option (2), and a program that crashed or was killed, which
 * has checked nothing. An incomplete judgement (3) is a notice, unless the user asks for strictness.
 */
export function outcomeOf(codes) {
  const all = Object.values(codes).map((code) => code ?? 1);
  const open = Object.entries(codes).filter(([, code]) => ![0, 1, 2].includes(code));
  const strict = env.STATEFUL_STRICT === 'true' && all.includes(3) ? 3 : 0;
  return {
    exitCode: env.STATEFUL_REPORT_ONLY === 'true' ? 0 : (all.find((code) => code !== 0 && code !== 3) ?? strict),
    notices: open.map(([name, code]) =>
      code === 3
        ? `${name} could not judge everything: its report says what is left out`
        : `${name} ended with an error of its own, and checked nothing: see its output`,
    ),
  };
}
