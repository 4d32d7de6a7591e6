/**
 * Goal: `plan` names the consequences of a change. Each folder of testdata has the manifests before and after the change,
 * and the answer.
 */
import { readFileSync } from 'fs';
import { join } from 'path';
import { planOf } from './manifests';
import { planText } from '../../src/report/plan/text';
import { casesIn, expectAnswer } from '../answer';

const TESTDATA = join(__dirname, 'testdata');

test.each(casesIn(TESTDATA))('%s', (name) => {
  const [old, written] = ['old.yaml', 'new.yaml'].map((file) => readFileSync(join(TESTDATA, name, file), 'utf8'));
  expectAnswer(join(TESTDATA, name), planText(planOf(old, written)));
});
