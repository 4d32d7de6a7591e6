import { upgradeProblem } from '../../src/images/upgrades';

const between = (image: string, from: string, to: string) =>
  upgradeProblem(`${image}:${from}`, `${image}:${to}`)?.instead;

test.each([
  ['mysql', '8.0.36', '9.1.0', '8.4'],
  ['mysql', '5.7.44', '8.4.3', '8.0'],
  ['mysql', '5.7.44', '9.1.0', '8.0, then to 8.4'],
  ['mysql', '8.4.3', '26.7.0', '9.7'],
  ['elasticsearch', '6.5.4', '7.17.0', '6.8'],
  ['elasticsearch', '8.10.4', '9.0.1', '8.18'],
  ['elasticsearch', '7.10.2', '9.1.0', '7.17, then to 8.19'],
  ['rabbitmq', '3.12.14', '4.0.5', '3.13; run rabbitmqctl enable_feature_flag all after each upgrade'],
  ['mongo', '4.2.24', '5.0.26', '4.4; run setFeatureCompatibilityVersion after each upgrade'],
  ['mongo', '7.0.5', '8.2.1', '8.0; run setFeatureCompatibilityVersion after each upgrade'],
  ['scylladb/scylla', '2025.1.2', '2026.2.0', '2026.1'],
  ['scylladb/scylla', '6.0.4', '2025.1.2', '6.1, then to 6.2'],
  ['scylladb/scylla', '2025.1.2', '2025.3.0', '2025.2'],
  ['cassandra', '3.11.17', '5.0.2', '4.0; run nodetool upgradesstables after each upgrade'],
])('%s goes from %s to %s through %s', (image, from, to, steps) =>
  expect(between(image, from, to)).toBe(`first upgrade to ${steps}`),
);

test.each([
  ['mysql', '8.0.36', '8.4.3'],
  ['mysql', '8.4.3', '9.1.0'],
  ['mysql', '8.4.3', '8.4.2'],
  ['elasticsearch', '8.18.1', '9.0.1'],
  ['rabbitmq', '3.13.7', '4.1.0'],
  ['mongo', '4.4.29', '5.0.26'],
  ['scylladb/scylla', '6.2.3', '2025.1.2'],
  ['postgres', '17.2', '17.1'],
  ['mysql', '8.0.36', '8.0.35'],
  ['mysql', '9.7.0', '26.7.0'],
  ['mongo', '8.0.4', '8.3.1'],
  ['mongo', '8.0.4', '8.0.3'],
  ['scylladb/scylla', '2025.1.2', '2026.1.0'],
])('%s goes from %s to %s directly', (image, from, to) => expect(between(image, from, to)).toBeUndefined());

test.each([
  ['mysql', '8.4.3', '8.0.36'],
  ['elasticsearch', '8.15.3', '8.15.2'],
  ['rabbitmq', '4.0.5', '3.13.7'],
  ['mongo', '5.0.26', '4.4.29'],
  ['scylladb/scylla', '2025.1.2', '6.2.3'],
  ['mysql', '8.0.35', '8.0.34'],
  ['mongo', '8.2.1', '8.0.4'],
])('%s does not go back from %s to %s', (image, from, to) =>
  expect(between(image, from, to)).toContain('restore a backup'),
);
