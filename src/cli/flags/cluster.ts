import type { KubernetesOptions } from '../../environment/kubernetes';
import { type ClusterOptions, whereOf } from '../../environment/options';
import { readFile } from '../../input/files';
import { UsageError } from '../../input/usage-error';

/** The flags as commander parses them. */
export interface ClusterFlags {
  readonly kubernetes?: string;
  readonly featureGates?: readonly string[];
  readonly cluster?: string;
  /** False for --no-render. */
  readonly render?: boolean;
  readonly unit?: readonly string[];
  readonly fetch?: boolean;
}

/** Reads `--cluster`, `--kubernetes` and `--feature-gates`, and reports errors in them before any manifest is read. */
export function clusterOptions({ cluster, ...flags }: ClusterFlags): ClusterOptions {
  const options = { ...kubernetesOptions(flags), ...(cluster === undefined ? {} : { cluster: readFile(cluster) }) };
  whereOf(options);
  return options;
}

/** The values that Go's strconv.ParseBool accepts. */
const BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...['1', 't', 'T', 'true', 'TRUE', 'True'].map((text) => [text, true] as const),
  ...['0', 'f', 'F', 'false', 'FALSE', 'False'].map((text) => [text, false] as const),
]);

/**
 * `--kubernetes` and `--feature-gates`, the second in the syntax of kube-apiserver
 * (component-base/cli/flag/map_string_bool.go:Set): the last value of a repeated gate counts.
 */
function kubernetesOptions({ kubernetes, featureGates }: ClusterFlags): KubernetesOptions {
  const pairs = (featureGates ?? [])
    .flatMap((value) => value.split(','))
    .filter((pair) => pair.trim() !== '')
    .map(parsePair);
  return {
    ...(kubernetes === undefined ? {} : { kubernetes }),
    ...(featureGates === undefined ? {} : { featureGates: Object.fromEntries(pairs) }),
  };
}

function parsePair(pair: string): [gate: string, value: boolean] {
  const [, gate, text] = /^([^=]*)(?:=(.*))?$/s.exec(pair)!;
  if (text === undefined) {
    throw new UsageError(
      `--feature-gates ${pair.trim()} names no value: write ${pair.trim()}=true or ${pair.trim()}=false`,
    );
  }
  const value = BOOLEANS.get(text.trim());
  if (value === undefined) {
    throw new UsageError(`--feature-gates ${pair.trim()}: ${text.trim()} is neither true nor false`);
  }
  return [gate.trim(), value];
}
