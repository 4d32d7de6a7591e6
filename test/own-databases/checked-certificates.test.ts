/** Goal: the check of certificates runs in each server that loads them by itself, and hides nothing from the checker. */
import { Yaml } from 'cdk8s';
import * as certificates from '../../src/constructs/toolkit/tls/checked-certificates';
import { startCommand } from '../../src/manifest/scripts';
import { prove } from '../../src/prove';
import { ENGINES } from '../engines';
import { variantsOf } from '../engines/shared/variants';
import { read } from '../plan/manifests';

const containersOf = (objects: any[]): any[] =>
  objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === 'db').spec.template.spec.containers;

function findingsOf(objects: any[]): unknown[] {
  const { sets } = prove({ ...read(Yaml.stringify(...objects)), files: 1 });
  return sets.map(({ diagnostics, summary }) => [diagnostics.map(({ message }) => message), summary]);
}

test.each(ENGINES.map((descriptor) => [descriptor.name, descriptor] as const))('%s', (name, descriptor) => {
  const withTls = (): any[][] =>
    variantsOf(descriptor).flatMap((variant) =>
      /, (default|standalone), all features/.test(variant.name) ? [variant.objects] : [],
    );
  const checked = withTls();
  const switchedOff = jest.spyOn(certificates, 'hasCheckedCertificates').mockReturnValue(false);
  const plain = withTls();
  switchedOff.mockRestore();

  for (const [index, objects] of checked.entries()) {
    const [server] = containersOf(objects);
    expect(server.command.join().includes('check-certificates.sh')).toBe(name !== 'clickhouse');
    expect(startCommand(server)).toEqual(containersOf(plain[index])[0].command);
    expect(findingsOf(objects)).toEqual(findingsOf(plain[index]));
  }
});
