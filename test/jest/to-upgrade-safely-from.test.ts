import '../../src/jest';
import { SET, changed } from '../plan/manifests';

const GROWN = changed(SET, '10Gi', '20Gi');

test('passes where the running set survives the change, and with not where it does not', () => {
  expect(changed(SET, 'server:1.0', 'server:1.1')).toUpgradeSafelyFrom(SET);
  expect(GROWN).not.toUpgradeSafelyFrom(SET);
  expect(GROWN).toUpgradeSafelyFrom(SET, { accept: [{ id: 'db/rejected', reason: 'made again tonight' }] });
});

test('fails with the plan, as the command line shows it', () => {
  expect(() => expect(GROWN).toUpgradeSafelyFrom(SET)).toThrow(
    /^db: REJECTED: volumeClaimTemplate .*\n\nexpected a change that the running StatefulSet survives\n\nREJECTED  db  volumeClaimTemplate/,
  );
  expect(() => expect(SET).not.toUpgradeSafelyFrom(SET)).toThrow(
    /^expected the change to be refused, to get stuck or to lose data\n\n/,
  );
});
