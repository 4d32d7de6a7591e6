import { admit } from '../../src/admission/admit';

// The messages of these versions: the earlier one prints values in Go syntax.
test.each([
  ['1.28.15', '[]string{"1.1.1.1", "2.2.2.2", "3.3.3.3", "4.4.4.4"}'],
  ['1.34.4', '["1.1.1.1","2.2.2.2","3.3.3.3","4.4.4.4"]'],
])('%s prints too many nameservers as %s', (version, printed) => {
  const dnsConfig = { nameservers: ['1.1.1.1', '2.2.2.2', '3.3.3.3', '4.4.4.4'] };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: { dnsConfig, containers: [{ name: 'a', image: 'a' }] },
  };
  expect(admit(version, 'Pod', pod).causes).toMatchObject([
    {
      field: 'spec.dnsConfig.nameservers',
      reason: 'FieldValueInvalid',
      message: `Invalid value: ${printed}: must not have more than 3 nameservers`,
    },
  ]);
});
