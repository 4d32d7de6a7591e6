import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { shortName } from '../../../src/constructs/toolkit/images/default-image';
import { DEFAULT_PATH, Image } from '../../nodes/image';

export type ImageRecord = Required<Pick<Image, 'programs' | 'environment' | 'workingDirectory' | 'volumes'>>;

type Words = string | Words[];
const words = (list: Words = []): string[] => (typeof list === 'string' ? list.split(' ') : list.flatMap(words));

const { images } = parse(readFileSync(join(__dirname, 'official-images.yaml'), 'utf8'), { maxAliasCount: -1 });

export const RECORDED_IMAGES = Object.keys(images);

export function imageRecord(name: string): ImageRecord {
  if (!(name in images)) throw new Error(`official-images.yaml lacks ${name}`);
  const { programs, env, workdir = '/', volumes } = images[name];
  return {
    programs: words(programs),
    environment: parseEnvironment(words(env).map((entry) => entry.replace('$PATH', DEFAULT_PATH))),
    workingDirectory: workdir,
    volumes: words(volumes),
  };
}

/** Reads entries of the form NAME=VALUE. */
export function parseEnvironment(entries: readonly string[]): Record<string, string> {
  return { PATH: DEFAULT_PATH, ...Object.fromEntries(entries.map((entry) => entry.split(/=(.*)/s))) };
}

/** Gives an image the record of an official one. Its own variables take precedence. */
export function standIn(name: string, image: Image): Image {
  const record = imageRecord(shortName(name));
  return { ...record, ...image, environment: { ...record.environment, ...image.environment } };
}

/** A stand-in that keeps all programs of its layers, for a client of the tests. */
export const asClient = (image: Image): Image => ({ ...image, programs: undefined, volumes: undefined });
