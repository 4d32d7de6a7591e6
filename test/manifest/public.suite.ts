import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { difference, skimmed } from './skimming';
import { readManifests } from '../../src/manifest/read';
import { outsideData } from '../outside-data';

const FOLDER = outsideData('manifests');
const NAMES = readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'));

test.each(NAMES)('the public manifest %s is read', (name) => {
  const { diagnostics, objects } = readManifests([{ path: name, bytes: readFileSync(join(FOLDER, name)) }]);
  expect(objects).toBeGreaterThan(0);
  const unexpected = diagnostics.filter(
    ({ rule }) => !['manifest/removed-api', 'manifest/duplicate-key', 'manifest/duplicate-object'].includes(rule),
  );
  expect(unexpected).toEqual([]);
});

test('the skimmer agrees with the reader in public manifests, most of which it understands', () => {
  const texts = NAMES.flatMap((name) => readFileSync(join(FOLDER, name), 'utf8').split(/^---.*\n/m));
  expect(texts.flatMap((text) => difference(text) ?? [])).toEqual([]);
  expect(texts.filter((text) => skimmed(text) !== undefined).length).toBeGreaterThan(texts.length * 0.7);
});
