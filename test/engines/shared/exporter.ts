import { installed } from './servers';
import { Image } from '../../nodes/image';

/** The image of an exporter: it contains and runs one program. */
export const exporter = (name: Parameters<typeof installed>[0]): Image => ({
  users: {},
  folders: { '/opt/bin': installed(name) },
  environment: { PATH: '/opt/bin:/usr/bin:/bin' },
  build: `ln -s /opt/bin/${name} /${name}`,
  entrypoint: [`/opt/bin/${name}`],
});

/** https://github.com/open-telemetry/opentelemetry-operator/blob/main/autoinstrumentation/java/Dockerfile */
export const javaAgent = (): Image => ({
  users: {},
  folders: { '/opt/agent': installed('javaagent') },
  build: 'ln -s /opt/agent/opentelemetry-javaagent.jar /javaagent.jar',
});

/** A shell command that prints an HTTP response with its headers, in a pod that has bash but no curl. */
export const httpGet = (port: number, path: string): string =>
  `bash -c 'exec 3<> /dev/tcp/127.0.0.1/${port}; printf "GET /${path} HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3'`;

/** A shell command that reads the metrics inside the pod. */
export const metrics = (port: number): string => httpGet(port, 'metrics');
