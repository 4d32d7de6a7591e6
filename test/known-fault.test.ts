/** Goal: a known issue of a server excuses its own symptom, and no other failure. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { excuseKnownIssue, KNOWN_ISSUES, KNOWN_ISSUES_PAGE } from './known-fault';

const ISSUE = KNOWN_ISSUES.opensearchJoinsNamesake;
const TIMEOUT = 'not within 9 seconds: shop is rolled out\nshop-0 is not ready';
const failingWith = (message: string) => () => Promise.reject(new Error(message));

afterEach(() => jest.restoreAllMocks());

test('the symptom is excused, and printed with the link to its issue', async () => {
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
  await excuseKnownIssue(ISSUE, failingWith(TIMEOUT));
  expect(write).toHaveBeenCalledWith(expect.stringContaining(TIMEOUT));
  expect(write).toHaveBeenCalledWith(expect.stringContaining(`${KNOWN_ISSUES_PAGE}#${ISSUE.anchor}`));
});

test('another timeout fails, and so does a step without a known issue', async () => {
  const other = 'not within 9 seconds: writes stop';
  await expect(excuseKnownIssue(ISSUE, failingWith(other))).rejects.toThrow(other);
  await expect(excuseKnownIssue(undefined, failingWith(TIMEOUT))).rejects.toThrow(TIMEOUT);
});

test('a lost write fails, even if the issue excuses each wait', async () => {
  const lost = `3 acknowledged writes are lost\nError: ${TIMEOUT}`;
  await expect(excuseKnownIssue({ ...ISSUE, wait: /.*/ }, failingWith(lost))).rejects.toThrow(lost);
});

test.each(Object.values(KNOWN_ISSUES))('the page has the section $anchor', ({ anchor }) => {
  const page = readFileSync(join(__dirname, '..', KNOWN_ISSUES_PAGE), 'utf8').toLowerCase();
  const headings = [...page.matchAll(/^#+ (.*)$/gm)].map(([, heading]) => heading.replace(/[^\w -]/g, ''));
  expect(headings.map((heading) => heading.replaceAll(' ', '-'))).toContain(anchor);
});
