import * as kplus from '../../kplus';
import { Issuance } from '../../model/contract/issuance';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { issuedCertificateName } from '../../model/names';

/** Clients would verify the servers with the wrong CA, if the program's settings give these another certificate. */
export const unlessOwnTls = (settings: readonly string[], own: RegExp, issuance: Issuance): Issuance | undefined =>
  settings.some((setting) => own.test(setting)) ? undefined : issuance;

/** For an engine whose `issuance` is optional: whether the servers refuse clients without TLS. */
export const demandsTls = ({ tls, generatedCertificate }: DatabaseRequest): boolean =>
  tls !== undefined && !generatedCertificate;

/** Lets a pod start before the Secret of an issued certificate has the keys that this volume names. */
export function unawaited(volume: kplus.k8s.Volume, set: string): kplus.k8s.Volume {
  const name = issuedCertificateName(set);
  const { secret, projected } = volume;
  if (secret?.secretName === name) return { ...volume, secret: { ...secret, optional: true } };
  if (!Array.isArray(projected?.sources)) return volume;
  const sources = projected.sources.map((each) =>
    each.secret?.name === name ? { secret: { ...each.secret, optional: true } } : each,
  );
  return { ...volume, projected: { ...projected, sources } };
}
