import { HELPERS } from '../../../src/images/helpers';
import { RECORDED_IMAGES, standIn } from './official-images';
import { installed } from './servers';
import { BUSYBOX } from './tool-images';
import { Image } from '../../nodes/image';

/** The image of an exporter. Its program is in /bin if the record lists it, and otherwise in the root. */
export function exporter(name: Parameters<typeof installed>[0]): Image {
  const official = RECORDED_IMAGES.find((each) => each.includes(name) || each.includes(name.replace('_', '-')));
  const image = standIn(official ?? name, { ...BUSYBOX, folders: { '/opt/bin': installed(name) } });
  const folder = image.programs!.includes(name) ? '/bin' : '/';
  return { ...image, build: `ln -s /opt/bin/${name} ${folder}; ${image.build}`, entrypoint: [`/opt/bin/${name}`] };
}

export const javaAgent = (): Image =>
  standIn(HELPERS.javaAgent.image, {
    ...BUSYBOX,
    folders: { '/opt/agent': installed('javaagent') },
    build: `ln -s /opt/agent/opentelemetry-javaagent.jar /javaagent.jar; ${BUSYBOX.build}`,
  });

/** A shell command that prints an HTTP response with its headers, in a pod that has bash but no curl. */
export const httpGet = (port: number, path: string, host = '127.0.0.1'): string =>
  `bash -c 'exec 3<> /dev/tcp/${host}/${port}; printf "GET /${path} HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3'`;

/** A shell command that reads the metrics inside the pod. */
export const metrics = (port: number): string => httpGet(port, 'metrics');
