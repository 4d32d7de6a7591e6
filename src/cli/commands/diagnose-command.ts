import { DIAGNOSE_PIPE } from './help';
import { RequestError } from '../../base/request';
import { KNOWING } from '../../cache/known';
import { diagnose, type DiagnoseInput } from '../../diagnose';
import { SETTINGS_FILE } from '../../input/files';
import { readLive } from '../../input/live';
import { UsageError } from '../../input/usage-error';
import type { Diagnostic } from '../../manifest/diagnostic';
import { EXIT } from '../../manifest/exit-code';
import { readManifests } from '../../manifest/read';
import { PLAIN } from '../../report/format/palette';
import { type ClusterFlags, clusterOptions } from '../flags/cluster';
import { filesAt, pathsOf } from '../input';
import { checkOutputs, DIAGNOSE_FORMATS, parseOutputs, writeOutputs } from '../output/outputs';
import { renderDiagnosis } from '../output/report-outputs';
import type { Terminal } from '../output/terminal';
import { type SettingsFlags, withSettings } from '../settings';
import { withGuarantees } from '../settings/guarantees';

/** The flags as commander parses them. */
export interface DiagnoseFlags extends ClusterFlags {
  readonly output?: readonly string[];
  readonly then?: string;
}

/** Standard input, or `<(command)`. */
const isPipe = (path: string): boolean => path === '-' || /^\/(?:dev|proc\/self)\/(?:fd\/\d+|stdin)$/.test(path);

/** Of the settings, only the guarantees count. A wrong file must not keep the person on call from an answer. */
function withStatedInSettings(live: DiagnoseInput, terminal: Terminal): DiagnoseInput {
  try {
    return withGuarantees(live, withSettings<SettingsFlags>({}, [], terminal).settings);
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof RequestError)) throw error;
    const warning: Diagnostic = {
      rule: 'settings/guarantees',
      severity: 'warning',
      message: `${SETTINGS_FILE} cannot be read`,
      reason: 'the guarantees that it states are not checked',
      advice: 'run prove, which names its mistakes',
    };
    return { ...live, diagnostics: [...live.diagnostics, warning] };
  }
}

/** `diagnose`: returns the exit code of the diagnosis, which does not depend on the format. */
export function diagnoseCommand(paths: readonly string[], flags: DiagnoseFlags, terminal: Terminal): number {
  const outputs = parseOutputs(flags.output ?? [], DIAGNOSE_FORMATS);
  const where = clusterOptions(flags);
  if (paths.length === 0 && terminal.isTyped) {
    throw new UsageError(`there is no input: pipe it in, as in ${DIAGNOSE_PIPE}`);
  }
  const files = filesAt(paths.length === 0 ? ['-'] : paths, terminal);
  const then = flags.then === undefined ? undefined : filesAt([flags.then], terminal);
  checkOutputs(outputs, [...pathsOf(files), ...(then === undefined ? [] : pathsOf(then))]);
  const clock = { now: terminal.now(), isPiped: files.named.every(isPipe) };
  const unread = [...files.unread, ...(then?.unread ?? [])];
  const live = withStatedInSettings(readLive({ ...files, unread }, clock.isPiped ? clock.now : undefined), terminal);
  const diagnosis = diagnose(live, {
    ...where,
    clock,
    explorer: KNOWING,
    ...(then && { then: readManifests(then.files) }),
  });
  if (diagnosis.sets.length + diagnosis.workloads.length === 0 && diagnosis.exitCode !== EXIT.unreadable) {
    throw new UsageError(`the input has no workload, pod or warning: pipe them in, as in ${DIAGNOSE_PIPE}`);
  }
  writeOutputs(outputs, terminal, ({ format, file }) =>
    renderDiagnosis(diagnosis, format, { palette: file === undefined ? terminal.palette : PLAIN }),
  );
  return diagnosis.exitCode;
}
