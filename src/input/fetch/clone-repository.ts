/** Downloads one revision of a git repository, without a checkout. */
import { join } from 'path';
import { type Login, loginFor } from './credentials';
import { BOUNDS, type DownloadContext, type Downloaded, MAX_BYTES, networkEnvironment, TOO_LARGE } from './download';
import { isRange, newestTag } from './newest-tag';
import type { GitSource } from './source';
import { isChartFile } from '../charts/files';
import { type CommitFile, readBlobs, listCommit } from '../git/commit';
import { isKustomizationFile } from '../kustomize/kustomization';
import { type ProgramFailure, runProgram } from '../render/run-program';
import { folderOf, isInFolders } from '../units/paths';

/** A kustomization or a chart reads files other than YAML only to fill a ConfigMap or a Secret. */
const MAX_CONFIG_MAP_BYTES = 1024 * 1024;

export function cloneRepository(source: GitSource, context: DownloadContext): Downloaded {
  const cloned = cloneFrom(source, context);
  // With a login, git follows no redirect. The usual one, as of GitLab, leads to NAME.git.
  const isMoved = /returned error: 30\d/.test(cloned.reason ?? '') && !context.address.endsWith('.git');
  return isMoved ? cloneFrom(source, { ...context, address: `${context.address}.git` }) : cloned;
}

function cloneFrom({ revision }: GitSource, context: DownloadContext): Downloaded {
  const { address, folder, programs, logins } = context;
  const git = programs('git');
  if (git === undefined) return { cause: 'not installed', reason: 'there is no git on this machine' };
  const options = { bounds: BOUNDS, environment: gitEnvironment(folder, loginFor(address, logins)) };
  const repository = join(folder, 'repository');
  const created = runProgram(git, ['init', '--quiet', '--template=', repository], options);
  if (created.reason !== undefined) return created;
  const runGit = (...args: string[]) => runProgram(git, ['-C', repository, ...args], options);

  const resolveRange = (): string | ProgramFailure => {
    const listed = runGit('ls-remote', '--tags', '--refs', '--', address);
    if (listed.reason !== undefined) return listed;
    const tags = Buffer.from(listed.output)
      .toString()
      .match(/(?<=\trefs\/tags\/).+/g);
    return newestTag(revision, tags ?? [], context);
  };
  const ref = isRange(revision) ? resolveRange() : revision || 'HEAD';
  if (typeof ref !== 'string') return ref;
  if (!/^\w[\w./+@-]*$/.test(ref)) return { reason: `${ref} is not a branch, a tag or a commit` };
  const fetched = runGit('fetch', '--quiet', '--depth=1', '--no-tags', '--', address, ref);
  if (fetched.reason !== undefined) return fetched;

  const files = selectInputs(listCommit('FETCH_HEAD', repository));
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_BYTES) return TOO_LARGE;
  const contents = readBlobs(files, repository);
  return { files: new Map(files.map(({ name }, index) => [name, contents[index]])) };
}

function gitEnvironment(home: string, login: Login | undefined): NodeJS.ProcessEnv {
  const environment = {
    GIT_SSL_CAINFO: process.env.SSL_CERT_FILE || undefined,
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
