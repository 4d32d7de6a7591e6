// Rewrites the pages in the working directory for a package that is on npm. The release workflow runs it.
const { execFileSync } = require('child_process');
const { readFileSync, writeFileSync } = require('fs');

const NOT_ON_NPM = /^The name `cdk8s-stateful` is not on npm yet.*\n\n/m;
const FROM_GIT = 'npm install github:cdk8s-stateful/cdk8s-stateful';
const PACKED_FROM_GIT = '"./$(npm pack --silent github:cdk8s-stateful/cdk8s-stateful)"';
const ACTION = 'uses: cdk8s-stateful/cdk8s-stateful@';
const [major] = require('../package.json').version.split('.');

for (const page of execFileSync('git', ['ls-files', '-z', '*.md'], { encoding: 'utf8' }).split('\0').slice(0, -1)) {
  const text = readFileSync(page, 'utf8');
  const published = text
    .replace(NOT_ON_NPM, '')
    .replaceAll(FROM_GIT, 'npm install cdk8s-stateful')
    .replaceAll(PACKED_FROM_GIT, 'cdk8s-stateful')
    .replaceAll(`${ACTION}main`, `${ACTION}v${major}`);
  if (published !== text) writeFileSync(page, published);
}
