/** Adds the line of the program to the locations of the objects that a construct has made. */
import { resolve } from 'path';
import { callSiteIn } from './call-site';
import type { Creation } from '../../manifest/creations';
import type { ProgramLine } from '../../manifest/diagnostic';
import { groupedByAll } from '../../manifest/grouped';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import { diskFrom } from '../disk';
import { isInside, realPath } from '../real-path';
import { withLocators } from '../units/origin';

export type ProgramLines = (object: WrittenObject) => ProgramLine | undefined;

export const withProgramLines = (manifests: WrittenManifests, lineOf: ProgramLines): WrittenManifests =>
  withLocators(manifests, (object) => {
    const program = lineOf(object);
    return program === undefined ? object.at : (...path) => ({ ...object.at(...path), program });
  });

/**
 * The lines from the file that the apps of a run have written. The sources are read on demand.
 *
 * @param folder the directory from which manifests and sources are named
 * @param root the directory outside of which no source is named
 */
export function readProgramLines(file: string, folder: string, root = folder): ProgramLines {
  const creations = groupedByAll(readCreations(file), ({ objects }) => objects.map(keyOf));
  const holds = (outer: string, path: string): boolean => isInside(realPath(outer), realPath(resolve(folder, path)));
  return (object) => {
    const { file: manifest, construct } = object.at();
    const made = (creations.get(keyOf(object)) ?? []).filter(
      ({ outdir, path }) => holds(outdir, manifest) && (construct ?? path) === path,
    );
    // Two stages can have objects of the same name.
    const [line, ...others] = made.map(({ stack }) => callSiteIn(stack, folder));
    const isCertain =
      line !== undefined && others.every((other) => other?.file === line.file && other.line === line.line);
    return isCertain && holds(root, line.file) ? line : undefined;
  };
}

const keyOf = ({ kind, name, namespace = 'default' }: Creation['objects'][number]): string =>
  JSON.stringify([kind, namespace, name]);

/** The app is the user's code, so a line that is no creation is left out. */
function readCreations(file: string): Creation[] {
  const disk = diskFrom();
  const text = new TextDecoder().decode(disk.kindAt(file) === 'file' ? disk.bytesAt(file) : undefined);
  return text.split('\n').flatMap((line) => {
    try {
      const { path, stack, outdir, objects } = JSON.parse(line);
      objects.forEach(keyOf);
      return [path, stack, outdir].every((each) => typeof each === 'string') ? { path, stack, outdir, objects } : [];
    } catch {
      return [];
    }
  });
}
