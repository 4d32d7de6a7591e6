/** The live objects of each situation in testdata. */
import { readFileSync } from 'fs';
import { join } from 'path';
import type { JsonObject } from '../../src/manifest/json';
import { toValue } from '../../src/manifest/yaml/node';
import { readYaml } from '../../src/manifest/yaml';
import { casesIn } from '../answer';

export const TESTDATA = join(__dirname, 'testdata');

export const liveTextOf = (name: string): string => readFileSync(join(TESTDATA, name, 'live.yaml'), 'utf8');

const objectsIn = (name: string): JsonObject[] =>
  liveTextOf(name)
    .split(/^---\n/m)
    .map((text) => {
      const document = readYaml(text);
      return (
        document.problem === undefined && document.node !== undefined ? toValue(document.node) : {}
      ) as JsonObject;
    });

export const SITUATIONS: { readonly [name: string]: readonly JsonObject[] } = Object.fromEntries(
  casesIn(TESTDATA).map((name) => [name, objectsIn(name)]),
);
