/** `plan` applies the new `ignore` to both versions, so a change can hide its own edits. */
import type { Settings } from '.';
import { SETTINGS_FILE } from '../../input/files';
import type { Diagnostic } from '../../manifest/diagnostic';

/** @param earlier `ignore` in the settings of the old version */
export function newlyIgnored(earlier: readonly string[], settings: Settings | undefined): Diagnostic[] {
  return (settings?.ignore ?? [])
    .filter((pattern) => !earlier.includes(pattern))
    .map((pattern) => ({
      rule: 'settings/ignore',
      severity: 'warning',
      message: `${SETTINGS_FILE} now ignores ${pattern}`,
      reason: 'no StatefulSet in those files is checked, in this change or in a later change',
      advice: 'if those files have manifests, remove the pattern, and accept single findings instead',
    }));
}
