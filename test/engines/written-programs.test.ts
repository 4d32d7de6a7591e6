/** Goal: each program that a script writes begins with `#!`. glibc would hand one without it to a shell, and musl does not. */
import { scriptTexts } from '../../projenrc/scripts';

const WRITTEN = Object.entries(scriptTexts()).flatMap(([name, text]) =>
  [...text.matchAll(/^ *cat > (\S+) << *'?END'?\n(.*)/gm)]
    .filter(([, file]) => text.includes(`chmod 755 ${file}`))
    .map(([, file, firstLine]) => ({ name, file, firstLine })),
);

test('the wrapper of pgBackRest is among them', () => {
  expect(WRITTEN.map(({ name }) => name)).toContain('postgresql/continuous/copy-pgbackrest.sh');
});

test.each(WRITTEN)('$file of $name', ({ firstLine }) => {
  expect(firstLine).toBe('#!/bin/sh');
});
