/** Makes the packages that are installed in the working folder available to a copy of the repository. */
import { cpSync, existsSync, lstatSync, mkdirSync, readdirSync, realpathSync, symlinkSync } from 'fs';
import { join, relative, sep } from 'path';
import { isInside } from '../real-path';

const MODULES = 'node_modules';
/** The commands in `.bin` lead into the store of pnpm, Yarn or Bun. Other hidden folders are caches. */
const INSTALLED_HIDDEN = ['.bin', '.pnpm', '.store', '.bun'];
/** The packages of a Python project, as uv installs them. */
const ENVIRONMENT = '.venv';
/** Where `cdk8s import` writes. Many projects leave the folder out of git. */
const IMPORTS = 'imports';

/** The folders of a copy, relative to the repository. */
export interface Folders {
  readonly packages: readonly string[];
  readonly apps: readonly string[];
}

/** Links the installed packages into a copy. */
export function linkPackages(root: string, tree: string, { packages, apps }: Folders): void {
  for (const folder of packages.filter((candidate) => existsSync(join(root, candidate, MODULES)))) {
    linkModules(join(root, folder, MODULES), join(tree, folder, MODULES), { root: realpathSync(root), tree });
  }
  for (const folder of apps) {
    const missing = (name: string): boolean =>
      existsSync(join(root, folder, name)) && !existsSync(join(tree, folder, name));
    if (missing(ENVIRONMENT)) link(join(root, folder, ENVIRONMENT), join(tree, folder, ENVIRONMENT));
    // Not a link: readers of manifests refuse one that leads out of the copy.
    if (missing(IMPORTS)) cpSync(join(root, folder, IMPORTS), join(tree, folder, IMPORTS), { recursive: true });
  }
}

/** Workspaces are links to packages of the repository. In the copy, they lead to the packages of the copy. */
function linkModules(from: string, to: string, trees: { readonly root: string; readonly tree: string }): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) {
    const path = join(from, name);
    if ((name.startsWith('.') && !INSTALLED_HIDDEN.includes(name)) || !existsSync(path)) continue;
    const real = realpathSync(path);
    const own = isInside(trees.root, real) && !real.split(sep).includes(MODULES);
    if (own) link(join(trees.tree, relative(trees.root, real)), join(to, name));
    else if (name.startsWith('@') && lstatSync(path).isDirectory()) linkModules(path, join(to, name), trees);
    else link(real, join(to, name));
  }
}

/** Windows lets every user make junctions, but not links. They need the absolute path. */
const link = (target: string, path: string): void => symlinkSync(target, path, 'junction');
