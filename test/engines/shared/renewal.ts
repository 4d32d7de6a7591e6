import { Cluster } from '../../nodes/cluster';
import { COMMAND_NOT_FOUND, pause } from '../../nodes/processes';

/** The certificate that a port of a pod shows, in PEM. The container needs `openssl`. */
export async function shownAt(cluster: Cluster, pod: string, port: number): Promise<string> {
  const found = cluster.pods.get(pod);
  if (!found) return '';
  const command = [
    'sh',
    '-c',
    `openssl s_client -connect ${found.address}:${port} < /dev/null 2> /dev/null | openssl x509`,
  ];
  const { status, stdout } = await cluster.exec(pod, found.spec.containers[0].name, command, 20);
  if (status === COMMAND_NOT_FOUND) throw new Error(`the stand-in of ${pod} has no openssl: add it to its packages`);
  return stdout;
}

/** Changes the Secret `certificate`, as cert-manager does, and waits until these ports of these pods show the new one. */
export async function renew(
  cluster: Cluster,
  files: { readonly [file: string]: string },
  pods: readonly string[],
  ports: readonly number[],
): Promise<void> {
  cluster.setSecret('certificate', files);
  for (const pod of pods) {
    for (const port of ports) {
      await cluster.until(`${pod}:${port} shows the renewed certificate`, async () => {
        if ((await shownAt(cluster, pod, port)) === files['tls.crt']) return true;
        await pause(2);
        return false;
      });
    }
  }
}
