/** Commands that run in a pod of the release. Every word that comes from a manifest is quoted. */
import { kubectlIn, shellWord } from '../../advice/kubectl';
import type { ChartWorkload } from '../release/chart-workload';

interface ExecTarget {
  /** @default - the first pod of the set */
  readonly pod?: string;
  /** @default - the container of the old server */
  readonly container?: string;
}

/** Runs a command in a pod. */
export const exec = (server: ChartWorkload, command: string, target: ExecTarget = {}): string =>
  kubectlIn(server, `exec ${targetArguments(server, target)} -- ${command}`);

/** Runs one of the `files` of the migration in a pod. */
export const execFile = (server: ChartWorkload, file: string, target: ExecTarget = {}, shell = 'sh'): string =>
  kubectlIn(server, `exec -i ${targetArguments(server, target)} -- ${shell} < ${file}`);

/** `test` says nothing when it fails. */
export const withFailureMessage = (command: string, message: string): string =>
  `{ ${command} || ! echo ${shellWord(message)}; }`;

const targetArguments = (
  server: ChartWorkload,
  { pod = `${server.name}-0`, container = server.containerName }: ExecTarget,
): string => `${shellWord(pod)} -c ${shellWord(container)}`;
