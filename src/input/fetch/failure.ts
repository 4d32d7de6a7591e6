/** Says why a download failed, from the error of helm, git or kustomize, and what helps. */
import { CREDENTIALS } from './credentials';
import { MAX_BYTES } from './download';
import { type NotFetched, type Source, sourceName } from './source';
import type { Sentence } from '../../manifest/diagnostic';
import type { ProgramFailure } from '../render/run-program';
import { linear } from '../../manifest/linear';

const NO_LOGIN = /unauthorized|credential not found|could not read Username|Authentication failed for/i;
const NO_ANSWER =
  /dial tcp|connection re(?:fused|set)|timeout|Could not resolve|Failed to connect|Empty reply|\bEOF\b/i;
/** The same in the codes of Node, which the relay reports. */
const NO_CONNECTION = /\bE(?:CONN\w+|TIMEDOUT|NOTFOUND|AI_AGAIN|(?:HOST|NET)UNREACH)\b/;
const NOT_FOUND = /not found|no chart (?:name|version)|could not locate a version|find remote ref|not our ref/i;

export function explainFailure(source: Source, address: string, { reason, cause }: ProgramFailure): NotFetched {
  const { host } = new URL(address);
  const failed = (why: Sentence, advice: Sentence): NotFetched => ({
    cause: 'failed',
    reason: `${sourceName(source)} cannot be fetched: ${why}`,
    advice,
  });
  const login = `give a login for it in ${CREDENTIALS}: https://USER:TOKEN@${host}`;
  // Ports, versions and digests have numbers, too.
  const error = reason.replace(linear(/\S*:\/\/\S*/g), '');
  const status = /(?<![\w.:/-])(40[134]|429|5\d\d)(?![\w./-])/.exec(error)?.[1];
  if (cause === 'not installed') return failed(reason, 'install it');
  if (cause === 'too large' || /larger than the maximum/.test(error)) {
    return failed(
      `it is too large (the limit is ${MAX_BYTES / 2 ** 20} MiB)`,
      'render both versions yourself, and compare the files: plan OLD NEW',
    );
  }
  if (status === '429' || /too ?many ?requests/i.test(error)) {
    return failed(`${host} answers 429 Too Many Requests`, `run it again later, or ${login}`);
  }
  if (status === '401' || status === '403' || NO_LOGIN.test(error)) {
    return failed(`${host} answers ${status === '403' ? '403 Forbidden' : '401 Unauthorized'}`, login);
  }
  if (status?.startsWith('5')) {
    return failed(`${host} answers with the error ${status}`, 'run it again when the server is back');
  }
  if (cause === 'timeout' || NO_ANSWER.test(error) || NO_CONNECTION.test(error)) {
    return failed(`${host} does not answer`, 'run it again when the server is back');
  }
  if (status === '404' || NOT_FOUND.test(error)) {
    return failed(`${address} does not have it`, 'correct its name or version');
  }
  return failed(reason, `see whether ${address} has it`);
}
