/** Goal: a pod that relies on its name is told if it does not have it. */
import { one, other, saidBy, withFile } from './server';

const IMAGE = 'example.com/shard:1';
const running = (script: string): string => `command: ${JSON.stringify(['sh', '-c', script])}`;
const named = (name: string): string => `env: [{name: ${name}, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]`;

describe('under hostNetwork', () => {
  const said = saidBy('identity/stable');
  const LIMIT = one('limit', 'the name of the node');
  const MISTAKE = [...one('warning', 'takes the hostname for'), ...LIMIT];
  const pod = 'hostNetwork: true';

  test.each([
    'shard --id "${HOSTNAME##*-}"',
    'NAME="$(hostname -s)"\nshard --id ${NAME##*-}',
    '[[ `hostname` =~ -([0-9]+)$ ]] || exit 1',
    "id=$(hostname | awk -F- '{print $NF}')",
    'id=$(echo $HOSTNAME | rev | cut -d- -f1)',
    'if [ "$HOSTNAME" = db-0 ]; then lead; fi',
    'shard --advertise ${HOSTNAME}.db:7000',
  ])('%s is a mistake', (script) => {
    expect(said(IMAGE, { pod, container: running(script) })).toEqual(MISTAKE);
    expect(said(IMAGE, { container: running(script) })).toEqual([]);
  });

  test('so it is in a mounted script', () => {
    const parts = withFile('/scripts', 'start.sh', 'id=${HOSTNAME##*-}');
    expect(said(IMAGE, { ...parts, pod: `${pod}, ${parts.pod}` })).toEqual(MISTAKE);
  });

  test.each([
    `${running('shard --id ${POD##*-} --advertise $HOSTNAME')}, ${named('POD')}`,
    `${running('shard --id ${HOSTNAME##*-}')}, ${named('HOSTNAME')}`,
    running("address=$(hostname -i | awk '{print $1}')"),
    running('node=$(hostname | cut -d. -f1)'),
    running('# not ${HOSTNAME##*-}\nshard'),
  ])('%s is none', (container) => expect(said(IMAGE, { pod, container })).toEqual(LIMIT));
});

test('a Service without a selector gives no names, unless its endpoints are written', () => {
  const said = (...more: string[]) =>
    saidBy('network/governing-service')(IMAGE, {
      container: running('shard --join db-0.db'),
      objects: [other('Service', 'db', 'spec: {clusterIP: None}'), ...more],
    }).join();
  expect(said()).toContain('do not resolve');
  expect(said(other('Endpoints', 'db'))).not.toContain('do not resolve');
  expect(
    said(other('discovery.k8s.io/v1 EndpointSlice', 'a', '', 'labels: {kubernetes.io/service-name: db}')),
  ).not.toContain('do not resolve');
});
