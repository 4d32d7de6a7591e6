import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { Api } from './api';
import type { Gates } from '../../src/kubernetes/gates';
import { resultOf, spawnTied } from '../nodes/processes';

/** Seconds until it has to answer. */
const TIMEOUT = 120;

export interface ControlPlane {
  readonly api: Api;
  readonly kubeconfig: string;
  /** That of the API server. */
  readonly certificate: { readonly cert: string; readonly key: string };
  readonly end: () => Promise<void>;
}

/**
 * Starts the control plane of the real nodes on 127.0.0.1, where it needs no root.
 *
 * @param programs the folder with the programs of Kubernetes and etcd
 * @param folder an empty folder, for data, certificates and logs
 * @param variables for control-plane.sh and the programs
 */
export async function startControlPlane(
  programs: string,
  folder: string,
  gates: Gates,
  hasControllerAccounts = false,
  variables: { readonly [name: string]: string } = {},
): Promise<ControlPlane> {
  const ports = await freePorts(3);
  const kubeconfig = join(folder, 'pki/kubeconfig');
  // The scripted nodes run in the process of the test, so they renew no lease while it computes a plan.
  const env = {
    PATH: `${programs}:${process.env.PATH}`,
    KUBECONFIG: kubeconfig,
    HOME: folder,
    NODE_GRACE: '1h',
    CONTROLLER_ACCOUNTS: String(hasControllerAccounts),
    ...variables,
  };
  const flags = Object.entries(gates).map(([name, isOn]) => `--feature-gates=${name}=${isOn}`);
  const script = spawnTied(
    ['bash', join(__dirname, '../nodes/machine/control-plane.sh'), folder, '127.0.0.1', ...ports.map(String), ...flags],
    { env, stdio: 'ignore' },
  );
  const ended = once(script, 'exit');
  const stop = async (): Promise<void> => {
    script.kill();
    await ended;
  };
  const answers = `until [ -s "$KUBECONFIG" ] && kubectl get serviceaccount default > /dev/null 2>&1; do
    if ! kill -0 ${script.pid} || [ $SECONDS -gt ${TIMEOUT} ]; then tail -n 5 ~/log/*; exit 1; fi; sleep 0.2; done`;
  const { status, stdout } = await resultOf(spawnTied(['bash', '-c', answers], { env }), 2 * TIMEOUT);
  if (status !== 0) {
    await stop();
    throw new Error(`the control plane does not run:\n${stdout}`);
  }
  const [cert, key, tokens] = ['tls.crt', 'tls.key', 'tokens.csv'].map((name) =>
    readFileSync(join(folder, 'pki', name), 'utf8'),
  );
  const api = new Api({ port: ports[0], token: tokens.split(',')[0], certificate: cert });
  return {
    api,
    kubeconfig,
    certificate: { cert, key },
    end: () => {
      api.end();
      return stop();
    },
  };
}

/** Another process could take a port before it is used; the program then ends, and says so. */
export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
