/**
 * Runs the first container of each pod of the set `db` without a kubelet, because the nodes of test/nodes have only
 * IPv4. The network has no way out, and names are in /etc/hosts.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { authority } from './authority';
import { expand } from '../../../src/subject/names/expand';
import { Image } from '../../nodes/image';
import { layersOf } from '../../nodes/layers';

const TIMEOUT = process.env.NODES_TIMEOUT ?? '900';
/** The value of every key of a Secret. */
const SECRET = 'password1234';
const NETWORK = `ip link add pods up type bridge
  for pod in "$1"/*; do unshare --net --mount --uts bash "$0" "$pod" "\${pod##*/}" "$2" > "$pod/log" 2>&1 & done
  for pod in "$1"/*; do
    until [ -e "$pod/upper/tmp/passed" ]; do [ "$SECONDS" -lt ${TIMEOUT} ] || exit 1; sleep 1; done
  done`;

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** @throws unless the check, a command of bash, succeeds in every pod */
export function runOnIpv6(objects: any[], imageOf: (name: string) => Image, check: string): void {
  const {
    replicas,
    template: { spec: pod },
  } = objects.find(({ kind }) => kind === 'StatefulSet').spec;
  const image = imageOf(pod.containers[0].image);
  const layers = layersOf(image).reverse().join(':');
  const ordinals = Array.from({ length: replicas }, (_, ordinal) => ordinal);
  const hosts = ordinals
    .map((ordinal) => `fd77::1${ordinal}\tdb-${ordinal}.db-headless.shop.svc db-${ordinal}.db-headless db-${ordinal}\n`)
    .join('');
  const certificates = authority(ordinals.map((ordinal) => `DNS:db-${ordinal}.db-headless`).join());
  const folder = mkdtempSync(join(tmpdir(), 'ipv6-'));
  try {
    for (const ordinal of ordinals) {
      const root = join(folder, `${ordinal}/upper`);
      writeVolumes(root, pod, objects, certificates);
      write(join(root, 'etc/hosts'), `127.0.0.1 localhost\n::1 localhost\n${hosts}fd77::10 db-read-write\n`);
      write(join(root, 'etc/resolv.conf'), '');
      write(join(root, 'container.sh'), containerScript(pod.containers[0], image, ordinal, check));
    }
    const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child'];
    const { status } = spawnSync('unshare', [
      ...namespaces,
      'bash',
      '-ec',
      NETWORK,
      join(__dirname, 'ipv6-pod.sh'),
      folder,
      layers,
    ]);
    const logs = ordinals.map(
      (ordinal) => `db-${ordinal}:\n${readFileSync(join(folder, `${ordinal}/log`), 'utf8').slice(-3000)}`,
    );
    if (status !== 0) throw new Error(`not within ${TIMEOUT} seconds: ${check}\n${logs.join('\n')}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function writeVolumes(root: string, pod: any, objects: any[], certificates: object): void {
  for (const { name, mountPath, subPath } of pod.containers[0].volumeMounts) {
    const { configMap, secret } = pod.volumes.find((volume: any) => volume.name === name) ?? {};
    const { data = {} } =
      objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === configMap?.name) ?? {};
    const files = secret ? certificates : data;
    const path = join(root, mountPath);
    if (subPath) {
      write(path, files[subPath]);
      continue;
    }
    mkdirSync(path, { recursive: true });
    chmodSync(path, 0o777);
    for (const [file, text] of Object.entries<string>(files)) write(join(path, file), text);
  }
}

function containerScript({ command, args = [], env }: any, image: Image, ordinal: number, check: string): string {
  const fields: Record<string, string> = {
    'metadata.name': `db-${ordinal}`,
    'metadata.namespace': 'shop',
    'status.podIP': `fd77::1${ordinal}`,
  };
  const variables: Record<string, string> = {
    PATH: '/usr/local/bin:/usr/sbin:/usr/bin',
    HOME: '/',
    ...image.environment,
  };
  const expanded = (text: string): string => expand(text, (name) => variables[name]);
  for (const { name, value = '', valueFrom } of env) {
    variables[name] = valueFrom ? (fields[valueFrom.fieldRef?.fieldPath] ?? SECRET) : expanded(value);
  }
  const environment = Object.entries(variables)
    .map(([name, value]) => quoted(`${name}=${value}`))
    .join(' ');
  return `env -i ${environment} ${[...command, ...args].map(expanded).map(quoted).join(' ')} &
    until env -i ${environment} timeout 60 bash -c ${quoted(check)} > /dev/null 2>&1; do sleep 5; done
    touch /tmp/passed
    wait`;
}
