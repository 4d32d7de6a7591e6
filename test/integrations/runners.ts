/** Stand-ins for the runners of GitHub and GitLab. */
import { spawn } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { load } from 'js-yaml';
import { ROOT } from './scratch';

type Variables = Readonly<Record<string, string>>;

export interface Workspace {
  /** For temporary files. */
  readonly folder: string;
  readonly repository: string;
}

export interface JobResult {
  readonly status: number | null;
  readonly log: string;
}

export interface ActionResult extends JobResult {
  readonly summary: string;
  readonly output: string;
}

/** It is asynchronous so that servers in the test can answer meanwhile. */
async function runScript(script: string, cwd: string, variables: Variables): Promise<JobResult> {
  // A runner has neither the variables of `npm test` nor the programs of this project.
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(?:registry|cache))/.test(name));
  const PATH = process.env
    .PATH!.split(':')
    .filter((path) => !path.endsWith('node_modules/.bin'))
    .join(':');
  const env = { ...Object.fromEntries(inherited), PATH, CI: 'true', ...variables };
  const child = spawn('bash', ['-eo', 'pipefail', '-c', script], { cwd, env });
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (log += part));
  const status = await new Promise<number | null>((end) => child.on('close', end));
  return { status, log };
}

/** Runs the step of action.yml that follows the installation of Node, with the files and variables that a GitHub runner provides. */
export async function runAction(
  { folder, repository }: Workspace,
  inputs: Variables,
  request: object,
  variables: Variables,
): Promise<ActionResult> {
  const {
    inputs: declared,
    runs: {
      steps: [, step],
    },
  } = load(readFileSync(join(ROOT, 'action.yml'), 'utf8')) as any;
  const files = Object.fromEntries(['summary', 'output', 'event'].map((name) => [name, join(folder, name)]));
  writeFileSync(files.summary, '');
  writeFileSync(files.output, '');
  writeFileSync(files.event, JSON.stringify({ pull_request: { number: 7, ...request } }));
  const valueOf = (text: string): string =>
    text
      .replace(/\$\{\{ inputs\.([\w-]+) \}\}/g, (_, name: string) => inputs[name] ?? declared[name].default)
      .replace('${{ github.token }}', 'token');
  const { status, log } = await runScript(step.run, repository, {
    ...Object.fromEntries(
      Object.entries(step.env as Record<string, string>).map(([name, value]) => [name, valueOf(value)]),
    ),
    GITHUB_ACTION_PATH: ROOT,
    GITHUB_EVENT_PATH: files.event,
    GITHUB_OUTPUT: files.output,
    GITHUB_REPOSITORY: 'shop/infrastructure',
    GITHUB_RUN_ID: '42',
    GITHUB_SERVER_URL: 'https://github.com',
    GITHUB_STEP_SUMMARY: files.summary,
    RUNNER_TEMP: folder,
    ...variables,
  });
  return { status, log, summary: readFileSync(files.summary, 'utf8'), output: readFileSync(files.output, 'utf8') };
}

export const GITLAB_JOB = (load(readFileSync(join(ROOT, 'integrations/gitlab.yml'), 'utf8')) as any)['stateful-sets'];

/** Runs the script of gitlab.yml. As in GitLab, a variable can refer to others. */
export function runGitlabJob({ folder, repository }: Workspace, variables: Variables): Promise<JobResult> {
  const all: Variables = { ...GITLAB_JOB.variables, TMPDIR: folder, ...variables };
  const expand = (value: string): string => String(value).replace(/\$(\w+)/g, (_, name: string) => all[name]);
  const expanded = Object.entries(all).map(([name, value]) => [name, expand(value)]);
  return runScript(GITLAB_JOB.script.join('\n'), repository, Object.fromEntries(expanded));
}
