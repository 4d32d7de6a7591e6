/**
 * Syntax errors in the files that say what is deployed. Units are searched in what can be parsed, and only those that
 * mention a StatefulSet are read. So without these findings, a broken file would hide its units.
 */
import { posix } from 'path';
import { isYttTemplate } from './file-content';
import { asNote, templateFile } from './left-out';
import type { RepositoryUnits } from './repository-units';
import { findSyntaxError } from './yaml-objects';
import type { Diagnostic } from '../../manifest/diagnostic';
import { CHART_FILE } from '../charts/files';
import { mayDeclare } from '../gitops/declarations';
import { isKustomizationFile } from '../kustomize/kustomization';
import { linear } from '../../manifest/linear';

/** The placeholders of Go, Jinja, ERB and envsubst. */
const PLACEHOLDERS = [linear(/\$?\{\{.*?\}\}/g), linear(/\{%.*?%\}/g), linear(/<%.*?%>/g), linear(/\$\{.*?\}/g)];
const CONTROL_LINE = /^[ \t]*(?:\{\{-? *(?:if|range|with|#)|\{%|<%)/m;

export function findSyntaxErrors({ reader, layout, all, inputsOf }: RepositoryUnits): Diagnostic[] {
  const textOf = (path: string): string => reader.textAt(path) ?? '';
  const declares = (path: string): boolean =>
    mayDeclare(textOf(path)) || /^kind: *["']?HelmRelease\b/m.test(textOf(path));
  const inputs = new Set(all.filter(({ kind }) => kind === 'plain' || kind === 'kustomization').flatMap(inputsOf));
  const files = new Set([
    ...[...inputs].filter((path) => isKustomizationFile(path) || declares(path)),
    ...[...layout.charts.keys()].map((folder) => posix.join(folder, CHART_FILE)),
  ]);
  return [...files].flatMap((path) => {
    const error = findSyntaxError(path, textOf(path));
    if (error === undefined) return [];
    return isTemplate(path, textOf(path)) ? asNote(templateFile(path)) : error;
  });
}

function isTemplate(path: string, text: string): boolean {
  if (isYttTemplate(text) || CONTROL_LINE.test(text)) return true;
  const filled = PLACEHOLDERS.reduce((rest, placeholder) => rest.replace(placeholder, 'value'), text);
  return findSyntaxError(path, filled) === undefined;
}
