// The steps that the jobs for GitHub and GitLab have in common.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Without the token, because code of the pull request runs if it synthesizes manifests. */
const { STATEFUL_TOKEN: _token, ...env } = process.env;

const words = (text = '') => text.split(/\s+/).filter(Boolean);

export const PATH = env.STATEFUL_PATH || '.';
export const OPTIONS = words(env.STATEFUL_OPTIONS);
const FETCHES = env.STATEFUL_FETCH !== 'false' || OPTIONS.includes('--fetch');

/** Whether this word of the options is `--accept` or its value, which only `plan` takes. */
const isAcceptance = (index) => /^--accept(?:=|$)/.test(OPTIONS[index]) || OPTIONS[index - 1] === '--accept';

/** The output of git, or undefined if it fails. */
export function git(...args) {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', env });
  return status === 0 ? stdout.trim() : undefined;
}

/** The path of a module of this checkout, which is built once for a job. */
function built(module, temporary) {
  const build = fileURLToPath(new URL('build.mjs', import.meta.url));
  // A job can use two versions of the action, which have folders of their own.
  const folder = join(temporary, `cdk8s-stateful${dirname(build).replace(/\W+/g, '-')}`);
  const path = join(folder, 'lib', module);
  if (!existsSync(path)) execFileSync(process.execPath, [build, folder], { stdio: 'inherit', env });
  return path;
}

/** The user's command, or the program of this checkout. */
function commandIn(temporary) {
  const command = words(env.STATEFUL_COMMAND);
  return command.length > 0 ? command : [process.execPath, built('cli/index.js', temporary)];
}

/** Whether the job has logins for charts, or fetches: by its inputs, or by the settings of the target branch. */
function mayFetch(base) {
  if (FETCHES || env.CDK8S_STATEFUL_CREDENTIALS) return true;
  const lines = git('grep', '-h', '-w', 'fetch', base, '--', ':(top,glob)**/cdk8s-stateful.yaml') ?? '';
  // The job has no parser for YAML, so every other spelling counts as true.
  return lines.split('\n').some((line) => !/^\s*(?:$|#|fetch: +false\b)/.test(line));
}

/**
 * Installs and synthesizes the apps that `plan` finds. It uses the code of this checkout, because the user's command may
 * be an earlier release, or one of the packages to install.
 */
function prepareApps(base, temporary) {
  // A workflow on pull_request_target has the secrets of the repository.
  if (OPTIONS.includes('--no-render') || env.GITHUB_EVENT_NAME === 'pull_request_target') return;
  // Saves the build in a job with its own command.
  if (git('ls-files', ':(top,glob)**/cdk8s.yaml', ':(top,glob)**/package.json') === '') return;
  // A pull request must not get its code run beside the logins for charts by adding the first app.
  const needsOldApp = base !== undefined && mayFetch(base);
  try {
    const apps = createRequire(import.meta.url)(built('prepare.js', temporary));
    apps.prepareApps({ path: PATH, revision: base ?? 'HEAD', needsOldApp, env });
  } catch (error) {
    // The commands still check the other manifests, and name each app that they leave out.
    console.log(`No cdk8s app was installed or synthesized: ${error.message}`);
  }
}

/**
 * Runs `plan`, if there is a commit to compare with, and `prove`, unless only the change counts. Returns their exit
 * codes by their names.
 *
 * @param outputsOf the values of --output for a command
 */
export function check({ base, temporary, outputsOf }) {
  const [program, ...first] = commandIn(temporary);
  const run = (name, ...args) => {
    const outputs = outputsOf(name).flatMap((output) => ['--output', output]);
    // `prove` knows no old version, so a pull request would choose the addresses that it contacts.
    const fetch = FETCHES && (name === 'plan' || base === undefined) ? ['--fetch'] : [];
    const own = name === 'plan' ? OPTIONS : OPTIONS.filter((_, index) => !isAcceptance(index));
    const options = [...own.filter((option) => option !== '--fetch'), ...fetch];
    const { status, error } = spawnSync(program, [...first, name, ...args, ...options, ...outputs], {
      stdio: 'inherit',
      // The job installs packages also without --fetch. An earlier release would refuse an option for that.
      env: { CDK8S_STATEFUL_INSTALL: 'true', ...env },
    });
    if (error) throw error;
    return status;
  };
  // The apps record there where they create their constructs, so that the findings of `prove` name those lines.
  env.CDK8S_STATEFUL_CREATIONS = join(temporary, 'cdk8s-stateful.creations');
  prepareApps(base, temporary);
  if (base === undefined) return { prove: run('prove', PATH) };
  const plan = run('plan', base, PATH);
  return env.STATEFUL_CHANGES_ONLY === 'true' ? { plan } : { plan, prove: run('prove', PATH) };
}

/**
 * A job passes only if each command has checked everything, and found nothing that fails. A finding (1), a mistake (2)
 * and a program that crashed or was killed come before an incomplete judgement (3).
 */
export function outcomeOf(codes) {
  const failures = Object.values(codes)
    .map((code) => code ?? 1)
    .filter((code) => code !== 0);
  const open = Object.entries(codes).filter(([, code]) => ![0, 1, 2].includes(code));
  return {
    exitCode: env.STATEFUL_REPORT_ONLY === 'true' ? 0 : (failures.find((code) => code !== 3) ?? failures[0] ?? 0),
    notices: open.map(([name, code]) =>
      code === 3
        ? `${name} could not judge everything: its report says what is left out`
        : `${name} ended with an error of its own, and checked nothing: see its output`,
    ),
  };
}
