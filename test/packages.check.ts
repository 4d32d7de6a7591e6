/** Goal: no code depends on a package that is installed only because another one needs it. */
import { isBuiltin } from 'module';
import { dirname } from 'path';
import * as ts from 'typescript';
import { read, repositoryFiles } from '../projenrc/files';

const FILES = repositoryFiles();
const { name, dependencies, devDependencies } = JSON.parse(read('package.json'));
const INSTALLED = [name, ...Object.keys({ ...dependencies, ...devDependencies })];
const TOOLS = FILES.filter((path) => /^projenrc\/tools\/\w+\/package\.json$/.test(path)).flatMap((path) =>
  Object.keys(JSON.parse(read(path)).dependencies),
);

const LOADERS = ['import', 'require', 'require.resolve', 'module.require', 'jest.requireActual'];

/** The module that a node names, if any. */
function importOf(node: ts.Node, source: ts.SourceFile): { module?: ts.Node; isTypeOnly?: boolean } {
  if (ts.isImportDeclaration(node)) return { module: node.moduleSpecifier, isTypeOnly: node.importClause?.isTypeOnly };
  if (ts.isExportDeclaration(node)) return { module: node.moduleSpecifier, isTypeOnly: node.isTypeOnly };
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    return { module: node.argument.literal, isTypeOnly: true };
  if (ts.isCallExpression(node) && LOADERS.includes(node.expression.getText(source)))
    return { module: node.arguments[0] };
  return {};
}

/** Code may import the types of a tool. It loads the tool itself with `requireTool`. */
function isDeclared(module: string, isTypeOnly = false): boolean {
  if (module.startsWith('.') || isBuiltin(module)) return true;
  const declared = isTypeOnly ? [...INSTALLED, ...TOOLS] : INSTALLED;
  return isOfPackages(module, declared);
}

const isOfPackages = (module: string, packages: readonly string[]): boolean =>
  packages.some((each) => module === each || module.startsWith(`${each}/`));

/** A program that runs in a pod has a package.json of its own. */
function ownPackagesOf(path: string): string[] {
  const file = FILES.find((each) => each.endsWith('/package.json') && path.startsWith(`${dirname(each)}/`));
  return file && path.endsWith('.js') ? Object.keys(JSON.parse(read(file)).dependencies) : [];
}

function undeclaredIn(path: string, text: string): string[] {
  const source = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const { module, isTypeOnly } = importOf(node, source);
    if (module !== undefined && ts.isStringLiteralLike(module) && !isDeclared(module.text, isTypeOnly))
      found.push(module.text);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

test('every imported package is declared; if not, add it to .projenrc.ts', () => {
  // The entry point for vitest uses the user's own vitest.
  const sources = FILES.filter((path) => /\.[cm]?[jt]sx?$/.test(path) && !path.startsWith('vitest/'));
  const undeclared = sources.flatMap((path) =>
    undeclaredIn(path, read(path))
      .filter((module) => !isOfPackages(module, ownPackagesOf(path)))
      .map((module) => `${path}: ${module}`),
  );
  expect(undeclared).toEqual([]);
});

test.each([
  ["import chalk from 'chalk';", ['chalk']],
  ["export * from '@jest/types';", ['@jest/types']],
  ["const x = require('jest-diff');", ['jest-diff']],
  ["import { chromium } from 'playwright-core';", ['playwright-core']],
  ["import type { Page } from 'playwright-core';", []],
  ["import 'preact/hooks'; import 'node:fs'; import './x';", []],
])('the undeclared packages of `%s`', (text, expected) => {
  expect(undeclaredIn('sample.ts', text)).toEqual(expected);
});

test('no lock file has the address of a registry', () => {
  expect(FILES.filter((path) => path.endsWith('package-lock.json') && read(path).includes('"resolved":'))).toEqual([]);
});
