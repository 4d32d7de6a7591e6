/** Downloads a manifest with kustomize, as the only resource of a kustomization. */
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { BOUNDS, type DownloadContext, type Downloaded, networkEnvironment } from './download';
import { runKustomize } from '../render/render';

/** The name under which the result has the manifest. */
export const FETCHED_FILE = 'manifests.yaml';

export function loadManifest({ address, folder, programs }: DownloadContext): Downloaded {
  const root = join(folder, 'kustomization');
  mkdirSync(root);
  writeFileSync(join(root, 'kustomization.yaml'), JSON.stringify({ resources: [address] }));
  const result = runKustomize(root, programs, { bounds: BOUNDS, environment: networkEnvironment(folder) });
  if (result.reason !== undefined) return result;
  return { files: new Map([[FETCHED_FILE, result.output]]) };
}
