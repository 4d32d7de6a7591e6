import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { build } from './languages';
import { emptyFolder } from './packed';
import { expectedManifest, SYNTHESIZED, TRANSLATED } from './programs';
import { run, succeed } from './shell';
import { snippet } from '../docs/manual';

test('the Java program in the documentation synthesizes the same manifest as the TypeScript program', () => {
  const expected = expectedManifest(TRANSLATED);
  // Not every Maven repository has cdk8s-plus-28, so it is built together with our package.
  const repository = build('java', 'node_modules/cdk8s-plus-28');
  const folder = emptyFolder();
  const dependency = snippet('how-to/install', '<dependency>');
  writeFileSync(
    join(folder, 'pom.xml'),
    `<project>
    <modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>shop</artifactId><version>1</version>
    <repositories><repository><id>built</id><url>file://${repository}</url></repository></repositories>
    <dependencies>${dependency}</dependencies>
  </project>`,
  );
  writeFileSync(join(folder, 'Main.java'), snippet('how-to/install', 'import io.github'));
  // Use a separate local repository: the user's own might contain an earlier build of this version.
  succeed(
    'mvn',
    [
      '-B',
      '-q',
      `-Dmaven.repo.local=${folder}/repository`,
      'dependency:build-classpath',
      '-Dmdep.outputFile=classpath',
    ],
    folder,
  );
  const classpath = readFileSync(join(folder, 'classpath'), 'utf8').trim();
  succeed('javac', ['-cp', classpath, 'Main.java'], folder);
  expect(run('java', ['-cp', `${classpath}:.`, 'Main'], folder)).toMatchObject({ status: 0, stdout: '' });
  expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expected);
});
