import { readFileSync } from 'fs';
import { join } from 'path';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { subjectIn, web } from '../prove/manifests';

const page = readFileSync(join(__dirname, '../../docs/reference/command-line.md'), 'utf8').replace(/\s+/g, ' ');

test('the page names the scenarios in which nodes are part of the state', () => {
  const named = page
    .split('Nodes are part of the state in ')[1]
    .split(';')[0]
    .match(/`([^`]+)`/g)!
    .map((name) => name.slice(1, -1));
  const subject = subjectIn(web());
  const withNodes = SCENARIOS.filter(({ concerns }) => concerns === undefined).filter(
    (scenario) => problemOf(subject, scenario, 1).nodes,
  );
  expect(named).toEqual(withNodes.map(({ name }) => name));
});
