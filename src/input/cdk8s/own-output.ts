/** Apps that choose the directory of their manifests in their code or their script. */
import { searchableText } from '../../manifest/text';
import { type App, hasManifests, packageIn } from './apps';
import { sourcesIn } from './stale';
import { diskFrom } from '../disk';
import { joined } from '../units/paths';

/** The property of `App` in each language. It captures the value if that is one string. */
const IN_CODE = /\boutdir\b(?:\s*[:=(]\s*["']([^"'\n]+)["'](?=\s*[,})]))?/gi;
const IN_SCRIPT = /(?:\bCDK8S_OUTDIR=|\s(?:-o|--output)[ =])(?:([\w./-]+)(?!\S))?/g;

/**
 * Whether the manifests of such an app are among the files. If it computes the directory, any output of cdk8s counts.
 *
 * @param names the files that are no manifests of another app
 */
export function hasOwnOutput(app: App, names: readonly string[]): boolean {
  const { bytesAt } = diskFrom('.');
  const textOf = (file: string): string => searchableText(bytesAt(file) ?? new Uint8Array());
  const script = packageIn(textOf(app.file)).scripts?.synth ?? '';
  const inCode = sourcesIn(app.folder, app).flatMap((file) => [...textOf(file).matchAll(IN_CODE)]);
  return [...script.matchAll(IN_SCRIPT), ...inCode].some(([, directory]) =>
    directory === undefined
      ? names.some((name) => name.endsWith('.k8s.yaml'))
      : hasManifests({ ...app, output: joined(app.folder, directory) }, names),
  );
}
