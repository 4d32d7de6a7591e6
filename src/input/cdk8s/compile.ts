/** The JavaScript that git ignores and that an app needs before it can run. */
import { existsSync, readFileSync, realpathSync } from 'fs';
import { dirname, join, relative, sep } from 'path';
import { type App, dependenciesOf, PACKAGE, packageIn } from './apps';
import type { NpmPackage } from '../../manifest/api/types';
import { isInside } from '../real-path';
import { linear } from '../../manifest/linear';

/** A script of a package.json that compiles the package. */
export interface Compilation {
  readonly folder: string;
  readonly command: string;
}

/** The packages that have to be compiled, each before those that use it: workspaces of the repository, then the app. */
export function compilationsFor({ folder, command }: App, tree: string): Compilation[] {
  const found = new Map<string, Compilation>();
  const visited = new Set<string>();
  const visit = (at: string, isCompiled: boolean): void => {
    if (visited.has(at)) return;
    visited.add(at);
    const npmPackage = packageAt(join(tree, at));
    for (const name of Object.keys(dependenciesOf(npmPackage))) {
      const used = workspaceNamed(name, tree, at);
      if (used !== undefined) visit(used, isThere(join(tree, used), packageAt(join(tree, used)).main ?? 'index'));
    }
    const script = (['compile', 'build'] as const).find((name) => npmPackage.scripts?.[name] !== undefined);
    if (!isCompiled && script !== undefined) found.set(at, { folder: at, command: `npm run ${script}` });
  };
  const [, started] = linear(/\bnode\s+(?:-\S+\s+)*([^\s-]\S*)/).exec(command) ?? [];
  visit(folder, started === undefined || isThere(join(tree, folder), started));
  return [...found.values()];
}

const packageAt = (folder: string): NpmPackage =>
  existsSync(join(folder, PACKAGE)) ? packageIn(readFileSync(join(folder, PACKAGE), 'utf8')) : {};

/** Whether node would find a module. */
const isThere = (folder: string, module: string): boolean =>
  ['', '.js', '.cjs', '.mjs', '.json', '/index.js', '.ts', '/index.ts'].some((ending) =>
    existsSync(join(folder, module + ending)),
  );

/** The folder of a package that is part of the repository, if node finds it under this name. */
function workspaceNamed(name: string, tree: string, from: string): string | undefined {
  for (let folder = join(tree, from); isInside(tree, folder); folder = dirname(folder)) {
    const path = join(folder, 'node_modules', name);
    if (!existsSync(path)) continue;
    const real = realpathSync(path);
    return isInside(tree, real) && !real.split(sep).includes('node_modules') ? relative(tree, real) : undefined;
  }
  return undefined;
}
