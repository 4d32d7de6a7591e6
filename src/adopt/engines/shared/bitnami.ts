/** Facts and steps that the charts of Bitnami share. */
import { kubectlIn, shellWord } from '../../../advice/kubectl';
import { labelsOf } from '../../../manifest/metadata';
import type { ChartWorkload } from '../../release/chart-workload';
import { commandWords } from '../../release/fields';
import { CannotAdopt } from '../adopter';

/** libvalidations.sh:is_boolean_yes */
export const isYes = (value: string | undefined): boolean => /^(?:1|yes|true)$/i.test(value ?? '');

/** The release of the server, from the tag or, for `latest` and digests, from the label of the chart. */
export function versionOf(server: ChartWorkload): number[] {
  const match =
    /^\d+(?:\.\d+)*/.exec(server.tag) ??
    /^\d+(?:\.\d+)*/.exec(labelsOf(server.set.raw)['app.kubernetes.io/version'] ?? '');
  if (match) return match[0].split('.').map(Number);
  throw new CannotAdopt(
    `the image ${server.image} does not tell its version, and an older server cannot read the data ` +
      'of a newer one.' +
      ' Write the version that runs into the label app.kubernetes.io/version of the StatefulSet in the input',
  );
}

/** The user and group of the old server, for chown. */
export function fileOwner({ container, pod }: ChartWorkload): string {
  const user = container.securityContext?.runAsUser ?? pod.securityContext?.runAsUser ?? 1001;
  return `${user}:${pod.securityContext?.fsGroup ?? 0}`;
}

/**
 * Accounts for the container `metrics`, and returns whether there is one.
 *
 * @param usual the variables with which the chart connects it to the server
 */
export function takeExporter(server: ChartWorkload, usual: RegExp): boolean {
  const [exporter] = server.markContainers(/^metrics$/, 'replaced', 'the construct has its own exporter');
  if (exporter === undefined) return false;
  const flags =
    commandWords(exporter)
      .join(' ')
      .match(/(?<=^| )--[\w.-]+/g) ?? [];
  const variables = (exporter?.env ?? [])
    .map((variable) => variable.name)
    .filter((name) => !usual.test(name) && name !== 'OPENSSL_FIPS');
  for (const setting of [...flags, ...variables]) {
    server.ledger.note(
      server.set,
      `containers[metrics]: ${setting}`,
      'open',
      'the exporter of the construct has the default settings. Add yours with a JSON patch',
    );
  }
  return true;
}

/** Runs a command only if the pod runs. A pod that cannot be asked for is an error, and not a missing one. */
export function ifRunning(server: ChartWorkload, pod: string, command: string): string {
  const get = kubectlIn(
    server,
    `get pod ${shellWord(pod)} --ignore-not-found -o` + " 'jsonpath={.metadata.deletionTimestamp}{.status.phase}'",
  );
  return `state=$(${get}) && { test "$state" != Running || ${command}; }`;
}
