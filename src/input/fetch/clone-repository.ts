/** Downloads one revision of a git repository, without a checkout. */
import { join } from 'path';
import { type Login, loginFor } from './credentials';
import { BOUNDS, type DownloadContext, type Downloaded, MAX_BYTES, networkEnvironment, TOO_LARGE } from './download';
import type { GitSource } from './source';
import { isChartFile } from '../charts/files';
import { type CommitFile, readBlobs, listCommit } from '../git/commit';
import { isKustomizationFile } from '../kustomize/kustomization';
import { runProgram } from '../render/run-program';
import { folderOf, isInFolders } from '../units/paths';

/** A kustomization or a chart reads files other than YAML only to fill a ConfigMap or a Secret. */
const MAX_CONFIG_MAP_BYTES = 1024 * 1024;

export function cloneRepository({ revision }: GitSource, context: DownloadContext): Downloaded {
  const { address, folder, programs, logins } = context;
  const git = programs('git');
  if (git === undefined) return { cause: 'not installed', reason: 'there is no git on this machine' };
  if (!/^(?:\w[\w./+@-]*)?$/.test(revision)) return { reason: `${revision} is not a branch, a tag or a commit` };
  const environment = gitEnvironment(folder, loginFor(address, logins));
  const runGit = (...args: string[]) => runProgram(git, args, { bounds: BOUNDS, environment });

  const repository = join(folder, 'repository');
  const created = runGit('init', '--quiet', '--template=', repository);
  if (created.reason !== undefined) return created;
  const fetched = runGit(
    '-C',
    repository,
    'fetch',
    '--quiet',
    '--depth=1',
    '--no-tags',
    '--',
    address,
    revision || 'HEAD',
  );
  if (fetched.reason !== undefined) return fetched;

  const files = selectInputs(listCommit('FETCH_HEAD', repository));
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_BYTES) return TOO_LARGE;
  const contents = readBlobs(files, repository);
  return { files: new Map(files.map(({ name }, index) => [name, contents[index]])) };
}

function gitEnvironment(home: string, login: Login | undefined): NodeJS.ProcessEnv {
  const environment = {
    ...networkEnvironment(home),
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_TERMINAL_PROMPT: '0',
    GIT_ALLOW_PROTOCOL: 'https:http',
  };
  if (login === undefined) return environment;
  const credentials = Buffer.from(`${login.user}:${login.password}`).toString('base64');
  return {
    ...environment,
    GIT_CONFIG_COUNT: '2',
    GIT_CONFIG_KEY_0: 'http.extraHeader',
    GIT_CONFIG_VALUE_0: `Authorization: Basic ${credentials}`,
    // git would send the header to the target of a redirect, too.
    GIT_CONFIG_KEY_1: 'http.followRedirects',
    GIT_CONFIG_VALUE_1: 'false',
  };
}

/** All YAML files, and the other files in the folders of kustomizations and charts. */
function selectInputs(all: readonly CommitFile[]): CommitFile[] {
  const files = all.filter(({ isLink, name }) => !isLink && !name.split('/').includes('..'));
  const roots = files.filter(({ name }) => isKustomizationFile(name) || isChartFile(name));
  const folders = new Set(roots.map(({ name }) => folderOf(name)));
  return files.filter(
    ({ name, size }) => /\.ya?ml$/.test(name) || (size <= MAX_CONFIG_MAP_BYTES && isInFolders(folders, name)),
  );
}
