import { readFile } from '../../input/files';
import { UsageError } from '../../input/usage-error';
import type { WrittenManifests } from '../../manifest/objects';
import { BrokenCertificate, type Verification, verify } from '../../verify';
import { readInput } from '../input';
import type { Terminal } from '../output/terminal';
import { verificationText } from '../output/verification-text';
import { MAX_CERTIFICATE_BYTES, certificateContent, sha256 } from '../proof/certificate-file';
import { type SettingsFlags, withSettings } from '../settings';
import { withGuarantees } from '../settings/guarantees';

/** `verify`: returns the exit code. Without manifests, it does not check which ones the certificate is about. */
export function verifyCommand(file: string, paths: readonly string[], terminal: Terminal): number {
  const content = certificateContent(file, readFile(file, MAX_CERTIFICATE_BYTES).bytes);
  const verification = verified(file, content, paths.length === 0 ? undefined : manifestsIn(paths, terminal));
  terminal.out(verificationText(file, verification));
  return verification.exitCode;
}

function manifestsIn(paths: readonly string[], terminal: Terminal): WrittenManifests {
  const {
    input: { manifests, diagnostics },
  } = readInput(paths, terminal, { where: {} });
  const unreadable = diagnostics.find(({ severity }) => severity === 'error');
  if (unreadable !== undefined)
    throw new UsageError(
      `${unreadable.where ? `${unreadable.where.file}:${unreadable.where.line}: ` : ''}${unreadable.message}`,
    );
  return withGuarantees({ manifests }, withSettings<SettingsFlags>({}, paths, terminal).settings).manifests;
}

function verified(file: string, content: Uint8Array, manifests: WrittenManifests | undefined): Verification {
  try {
    return verify(content, sha256, manifests);
  } catch (error) {
    if (error instanceof BrokenCertificate)
      throw new UsageError(`${file} cannot be read as a certificate: ${error.message}`);
    throw error;
  }
}
