/** The refusals of `follows` and `takeover` that need no other database. */
import { Construct } from 'constructs';
import { dnsSubdomain } from '../../admission/names';
import { checkBucket } from '../bucket/check-bucket';
import { issuedCertificateName } from '../model/names';
import { Source, Takeover } from '../model/options/source';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { asBuiltIn } from '../toolkit/base/built-in-engine';
import { factoryCallOf } from '../validation/factory-call';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

export function checkFollower(where: Construct, name: string, props: StatefulDatabaseProps): void {
  const { engine, follows, initialData, takeover } = props;
  if (follows === undefined && takeover === undefined) return;
  if (!asBuiltIn(engine)?.addFollowerScripts) {
    const wrong = `these servers of ${engine.applicationName} have ${follows ? 'follows' : 'takeover'}`;
    refuse(
      where,
      wrong,
      'only PostgreSQL with failover can follow another database',
      'To copy the data once, write initialData',
    );
  }
  if (follows !== undefined && (follows._database ?? follows._backups) === undefined) {
    refuse(
      where,
      'follows is no Source',
      'nothing says how to follow it',
      'Write Source.database(orders) or Source.backups(bucket)',
    );
  }
  if (initialData !== undefined) {
    refuse(where, 'a follower has initialData', 'its data come from its source', 'Leave initialData out');
  }
  if (takeover !== undefined) checkTakeover(where, takeover, follows);
  if (takeover === Takeover.PLANNED && props.backups === undefined) {
    refuse(
      where,
      'there is Takeover.PLANNED, and no backups',
      'the source hands over to the database whose backups it follows',
      'Write backups: Backups.toBucket(bucket)',
    );
  }
  if (follows?._backups) checkBackups(where, name, follows._backups, props);
}

function checkTakeover(where: Construct, takeover: Takeover, follows: Source | undefined): void {
  if (!Object.values(Takeover).includes(takeover)) {
    refuse(
      where,
      `takeover is ${JSON.stringify(takeover)}`,
      'that is no Takeover',
      'Write Takeover.PLANNED or Takeover.AFTER_LOSS',
    );
  }
  if (follows?._backups || (follows === undefined && takeover === Takeover.AFTER_LOSS)) return;
  refuse(
    where,
    follows ? 'there are takeover and Source.database' : 'there is Takeover.PLANNED without Source.backups',
    'the source would go on as a second primary',
    'Move follows to the former source, and write no takeover. If the source is lost, write Takeover.AFTER_LOSS in place of follows',
  );
}

function checkBackups(
  where: Construct,
  own: string,
  { bucket, encryptionSecretName, history, name }: NonNullable<Source['_backups']>,
  { credentials, tlsSecretName }: StatefulDatabaseProps,
): void {
  checkBucket(where, 'follows', bucket);
  requireName(where, 'the name in Source.backups', name, dnsSubdomain);
  requireName(where, 'the encryptionSecretName of Source.backups', encryptionSecretName, dnsSubdomain);
  if (history !== undefined && !/^[a-z0-9-]+_\d+_\w+$/.test(history)) {
    refuse(
      where,
      `the history is '${history}'`,
      'no history has such a name',
      "Write one that the follower lists, such as 'shop_17_3fa2b1c9'",
    );
  }
  if (factoryCallOf(credentials!)?.method !== 'generated' || tlsSecretName === issuedCertificateName(own)) return;
  refuse(
    where,
    'a follower of a bucket has generated passwords, and no certificate that it issues itself',
    'its data have the passwords of the source, so its servers could not log in to each other',
    'Write credentials: Credentials.fromSecretName(name), with the passwords of the source',
  );
}
