/** Resolves a range of git tags with helm, which has the same library for versions as Argo CD (Masterminds/semver). */
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import type { DownloadContext } from './download';
import { type ProgramFailure, runProgram } from '../render/run-program';

/** Such as `2.*` or `>=1.0.0`. `2.x` is also a usual name of a branch. */
export const isRange = (revision: string): boolean => /\*|^[<>=~^]/.test(revision);

const SEMANTIC_VERSION = /^v?\d+(?:\.\d+){0,2}(?:-[a-z][a-z\d-]*(?:\.(?:0|[a-z1-9][a-z\d-]*))*)?(?:\+[a-z\d]+)?$/i;

const TEMPLATE = `{{ $newest := "" }}
{{ range .Values.tags }}
  {{ if and (semverCompare $.Values.range .) (or (not $newest) ((semver .).GreaterThan (semver $newest))) }}
    {{ $newest = . }}
  {{ end }}
{{ end }}
newest: {{ $newest }}`;

export function newestTag(
  range: string,
  tags: readonly string[],
  { folder, programs }: DownloadContext,
): string | ProgramFailure {
  const helm = programs('helm');
  if (helm === undefined) return { cause: 'not installed', reason: 'there is no helm on this machine' };
  const chart = join(folder, 'range');
  mkdirSync(join(chart, 'templates'), { recursive: true });
  writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: range\nversion: 0.0.0\n');
  writeFileSync(
    join(chart, 'values.yaml'),
    JSON.stringify({ range, tags: tags.filter((tag) => SEMANTIC_VERSION.test(tag)) }),
  );
  writeFileSync(join(chart, 'templates', 'newest.yaml'), TEMPLATE);
  const result = runProgram(helm, ['template', chart]);
  if (result.reason !== undefined) return result;
  return (
    /^newest: (\S+)/m.exec(Buffer.from(result.output).toString())?.[1] ?? { reason: 'a tag in the range is not found' }
  );
}
