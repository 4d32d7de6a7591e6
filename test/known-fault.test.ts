/** Goal: a known issue of a server excuses its own symptom, and no other failure. */
import { excuseKnownIssue } from './known-fault';

const failingWith = (message: string) => () => Promise.reject(new Error(message));

afterEach(() => jest.restoreAllMocks());

test('the symptom is excused, and printed', async () => {
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
  await excuseKnownIssue(/not within/, failingWith('not within 9 seconds'));
  expect(write).toHaveBeenCalledWith(expect.stringContaining('not within 9 seconds'));
});

test.each([/not within/, undefined])('a lost write fails, with the symptom %s', async (symptom) => {
  await expect(excuseKnownIssue(symptom, failingWith('3 writes are lost'))).rejects.toThrow('3 writes are lost');
});
