// Rewrites the pages in the working directory for a package that is on npm. The release workflow runs it.
const { execFileSync } = require('child_process');
const { readFileSync, writeFileSync } = require('fs');

const [major] = require('../package.json').version.split('.');
const REPOSITORY = 'cdk8s-stateful/cdk8s-stateful';

/** What the pages say for a clone, and what they say instead. */
const REPLACEMENTS = [
  [/^The package is not published yet(?:.+\n)+\n/gm, ''],
  [/mkdir \.\.\/shop && npm pack .*/g, 'mkdir shop && cd shop'],
  ['./cdk8s-stateful-*.tgz', 'cdk8s-stateful'],
  ['YOUR_ORG/cdk8s-stateful@main', `${REPOSITORY}@v${major}`],
  ['YOUR_ORG/cdk8s-stateful', REPOSITORY],
  [
    /^include: \{project: \S+\/cdk8s-stateful,.*/gm,
    `include: {remote: 'https://raw.githubusercontent.com/${REPOSITORY}/main/integrations/gitlab.yml'}`,
  ],
  [/^ +STATEFUL_REPOSITORY: .*\n/gm, ''],
];

for (const page of execFileSync('git', ['ls-files', '-z', '*.md'], { encoding: 'utf8' }).split('\0').slice(0, -1)) {
  const text = readFileSync(page, 'utf8');
  let published = text;
  for (const [before, after] of REPLACEMENTS) published = published.replaceAll(before, after);
  if (published !== text) writeFileSync(page, published);
}
