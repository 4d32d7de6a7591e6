import { HELPERS } from '../../../src/images/helpers';
import { Image } from '../../nodes/image';
import { exporter } from '../shared/exporter';
import { standIn } from '../shared/official-images';
import { installed } from '../shared/servers';
import { BUSYBOX, toolImage } from '../shared/tool-images';

/**
 * Sends a request and prints the reply, in the protocol of NATS:
 * https://docs.nats.io/reference/reference-protocols/nats-protocol
 */
const CLIENT = `#!/usr/bin/env -S timeout 5 bash
# Like other clients of NATS, it has a short timeout: a killed server never answers, and the kernel would retry for two minutes.
# Ignore SIGPIPE: a server that refuses the login may close the connection before everything is written.
trap '' PIPE
password=\${3//\\\\/\\\\\\\\}
password=\${password//$'\\n'/\\\\n}
exec 3<> "/dev/tcp/$1/4222" || exit 1
printf 'CONNECT {"verbose":false,"user":"%s","pass":"%s"}\\r\\nSUB reply 1\\r\\nPUB %s reply %d\\r\\n%s\\r\\n' "$2" "\${password//\\"/\\\\\\"}" "$4" "\${#5}" "$5" >&3
while IFS= read -r -t 3 line <&3; do
  case $line in {*) printf '%s\\n' "$line"; exit 0 ;; -ERR*) echo "$line" >&2; exit 1 ;; esac
done
exit 1`;

export const NATS_CLIENT = 'nats-client';

/** A client with bash, `/request` and `/opt/natscli/nats`. The images of the server have none of them. */
export const natsClientImage = (): Image => ({
  folders: { '/opt/natscli': installed('natscli') },
  users: { nats: 1000 },
  build: `cat > /request <<'END'\n${CLIENT}\nEND\nchmod 755 /request`,
});

const box = (): Image =>
  standIn(HELPERS.natsBox.image, { ...BUSYBOX, folders: { '/usr/local/bin': installed('natscli') } });

/** The stand-in for an image that the manifests name. */
export function natsImage(name: string): Image {
  if (name === NATS_CLIENT) return natsClientImage();
  if (!name.startsWith('nats:'))
    return toolImage(name) ?? (name.startsWith('natsio/nats-box') ? box() : exporter('prometheus-nats-exporter'));
  const folders = { '/usr/local/bin': installed(name.startsWith('nats:2.11.0') ? 'nats-2.11' : 'nats') };
  return standIn(name.endsWith('-alpine') ? 'nats:2.14.7-alpine' : 'nats:2.14.7', { ...BUSYBOX, folders });
}
