/** Goal: synthesis and `prove` speak of a container that the kubelet refuses, in the words of the construct. */
import { Testing } from 'cdk8s';
import { ContainerProps } from 'cdk8s-plus-28';
import { StatefulWorkload, StatefulWorkloadProps } from '../../src';
import { evaluate, findingsBy, yamlOf } from '../prove/rules/database';

const warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
afterAll(() => warnings.mockRestore());

function findingsFor(container: ContainerProps, props: StatefulWorkloadProps = {}) {
  const chart = Testing.chart();
  new StatefulWorkload(chart, 'web', props).addContainer(container);
  return findingsBy('hygiene/image-user', yamlOf(Testing.synth(chart)));
}

test.each([
  ['nginx:1.27', 'warning'],
  ['docker.io/library/busybox:1.37', 'warning'],
  ['redis:7.4', 'error'],
])('%s is refused, and the advised property ends that', (image, severity) => {
  const findings = findingsFor({ image });
  expect(findings).toMatchObject([{ severity }]);
  const [property] = /securityContext: \{ .*? \}/.exec(findings[0].advice!)!;
  expect(findingsFor({ image }, evaluate(property))).toEqual([]);
});

test.each(['shop:42', 'nginxinc/nginx-unprivileged:1.27'])('%s gets only a note at synthesis', (image) => {
  expect(findingsFor({ image })).toEqual([]);
  expect(warnings.mock.calls).toEqual([[expect.stringMatching(/^test\/web: container 'main' .*ensureNonRoot: false/)]]);
});

test.each([{ user: 1000 }, { ensureNonRoot: false }, { ensureNonRoot: true }])('%j is a choice', (securityContext) => {
  findingsFor({ image: 'shop:42', securityContext });
  findingsFor({ image: 'shop:42' }, { securityContext });
  expect(warnings).not.toHaveBeenCalled();
});
