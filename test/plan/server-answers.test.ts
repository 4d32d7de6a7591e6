/**
 * Goal: for every kind, `plan` refuses what a real API server of 1.34 refuses, in its words.
 * test/cluster-bench/plan-answers.suite.ts records the answers.
 */
import { readFileSync } from 'fs';
import { join } from 'path';
import { DEFINITION, EDITS } from './edits';
import { planOf } from './manifests';
import { errorText } from '../../src/plan/report';

const ANSWERS: { readonly [title: string]: string } = JSON.parse(
  readFileSync(join(__dirname, 'server-answers.json'), 'utf8'),
);

/** The words after a field. */
const CAUSE = /: (?:Invalid|Required|Unsupported|Duplicate) value|: (?:Forbidden|Not found|Too long)/g;

test.each(EDITS)('$title', ({ title, old, new: written }) => {
  const {
    objects: [{ kind, outcome, errors, unchecked, hasSchema }],
  } = planOf(`${old}---\n${DEFINITION}`, `${written}---\n${DEFINITION}`);
  const answer = ANSWERS[title];
  expect(outcome === 'refused' ? errors : 'accepted').toEqual(answer === 'accepted' ? answer : expect.any(Array));
  // No pod names the ConfigMap, so the effect of its data is not known.
  if (kind !== 'ConfigMap') expect(unchecked).toBe(hasSchema);
  // For a patch that cannot be decoded, `plan` has the message for a new object, which names the field.
  if (answer === 'accepted' || (old !== '' && errors[0].reason === 'BadRequest')) return;
  if (errors[0].reason === 'BadRequest') {
    for (const { message } of errors)
      expect(answer).toContain(message.replace(/.*(?:cannot be handled as a \w+|strict decoding error): /, ''));
    return;
  }
  // `plan` names the changed fields where the server prints whole objects.
  const texts = [...new Set(errors.map(errorText))].map((text) =>
    text.replace(/(?:: field is immutable)? \(changed: .*/s, ''),
  );
  for (const text of texts) expect(answer).toContain(text);
  expect(texts).toHaveLength(answer.match(CAUSE)!.length);
});
