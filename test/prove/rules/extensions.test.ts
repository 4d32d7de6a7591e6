import { findingsBy, type Props, shop } from './database';

function messagesFor(extension: string, props?: Props): string[] {
  const text = shop({ props, edit: (database) => database.addDatabase('search', { extensions: [extension] }) });
  return findingsBy('hygiene/extensions', text).map(({ severity, message }) => `${severity}: ${message}`);
}

test('an extension that the image lacks is an error', () => {
  expect(messagesFor('vector')).toEqual([expect.stringMatching(/^error: StatefulSet db declares vector,/)]);
});

test('a bundled extension passes, and so does the advised image', () => {
  expect(messagesFor('pg_trgm')).toEqual([]);
  expect(messagesFor('vector', { image: 'pgvector/pgvector:pg17-trixie' })).toEqual([]);
});
