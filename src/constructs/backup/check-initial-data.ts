import { Construct } from 'constructs';
import { isContinuousSource, isImport, RestoreSpec } from './backup-model';
import { checkScratchClaim, requireClaim } from './check-backups';
import { checkBucket, checkPath } from '../bucket/check-bucket';
import { checkChoice, requireInitialData, requireWord } from '../bucket/check-options';
import { dnsSubdomain } from '../../admission/names';
import { profileOf } from '../engines/profile-of';
import { DatabaseEngine } from '../model/contract/database-engine';
import { FromServerOptions, ImportOptions, InitialData } from '../bucket/initial-data';
import { fillPlaceholders } from '../validation/placeholders';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

/** @throws if the property `initialData` cannot work */
export function checkInitialData(where: Construct, initialData: InitialData, engine: DatabaseEngine): void {
  requireInitialData(where, initialData);
  const spec = initialData._spec;
  if (isImport(spec)) checkImport(where, spec, engine);
  if (spec.source === 'server') return checkServer(where, spec);
  if (spec.source === 'archive' && (spec.bucket === undefined) === (spec.claim === undefined)) {
    const wrong = `initialData has ${spec.bucket ? 'a bucket and a claim' : 'no bucket and no claim'}`;
    refuse(where, wrong, 'the restore reads one archive', 'Write either the bucket or the claim with the archive');
  }
  const isInClaim = 'claim' in spec && spec.bucket === undefined;
  if (isInClaim) requireClaim(where, 'initialData', spec.claim!);
  else checkBucket(where, 'initialData', spec.bucket!);
  requireName(where, 'the encryptionSecretName of initialData', spec.encryptionSecretName, dnsSubdomain);
  if (spec.source === 'dump') return checkPath(where, 'the file in initialData', spec.file ?? '');
  const isContinuous = isContinuousSource(spec, engine);
  if (!isInClaim) checkScratchClaim(where, 'initialData', spec.scratchClaim, engine, isContinuous);
  checkChoice(where, spec);
  checkCombination(where, spec, isContinuous);
}

function checkImport(where: Construct, { excludeSchemas = [], image }: ImportOptions, engine: DatabaseEngine): void {
  if (image !== undefined && !/^\S+$/.test(fillPlaceholders(image))) {
    refuse(where, `the image of initialData is '${image}'`, 'the Job could not start', 'Name one, or leave it out');
  }
  if (excludeSchemas.length > 0 && !profileOf(engine).restore.importer?.hasSchemas) {
    const why = 'only PostgreSQL has schemas within a database';
    refuse(where, 'initialData has excludeSchemas', why, 'Leave it out, and choose with the option databases');
  }
  const invalid = excludeSchemas.find((name) => !/^\P{Cc}+$/u.test(name));
  if (invalid === undefined) return;
  const wrong = `the excludeSchemas of initialData have ${JSON.stringify(invalid)}`;
  refuse(where, wrong, 'no schema has that name', 'Write its name in the source, without quotes');
}

function checkServer(where: Construct, options: FromServerOptions): void {
  const { caConfigMapName, egressPort, urlSecretKey, urlSecretName = '' } = options;
  requireName(where, 'the urlSecretName of initialData', urlSecretName, dnsSubdomain);
  requireName(where, 'the caConfigMapName of initialData', caConfigMapName, dnsSubdomain);
  requireWord(where, 'urlSecretKey', urlSecretKey, "Write the name of an entry, such as 'uri'");
  if (egressPort === undefined || (Number.isInteger(egressPort) && egressPort >= 1 && egressPort <= 65535)) return;
  refuse(where, `the egressPort of initialData is ${egressPort}`, 'that is no port', 'Write the port of the URL');
}

function checkCombination(where: Construct, spec: RestoreSpec, isContinuous: boolean): void {
  const besideFile = (['name', 'namespace', 'time'] as const).find((option) => spec[option] !== undefined);
  if (spec.file !== undefined && besideFile !== undefined) {
    const why = 'the file would be restored in any case';
    refuse(where, `initialData has a file and a ${besideFile}`, why, 'Leave one of them out');
  }
  if (isContinuous && spec.namespace !== undefined) {
    const why = 'continuous backups are chosen by their history';
    refuse(where, 'initialData has a namespace', why, 'Write history instead, or the file of a dump');
  }
  if (!isContinuous && spec.history !== undefined) {
    const why = 'only continuous backups are chosen by it, and this database restores a dump';
    refuse(where, 'initialData has a history', why, 'Write namespace, time or file instead');
  }
}
