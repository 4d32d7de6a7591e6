/**
 * Measures how fast a folder of manifests is read.
 *
 *   npm run bench -- reading FOLDER
 */
import { readFiles } from '../src/input/files';
import { readManifests } from '../src/manifest/read';

const seconds = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1e6;

const { files } = readFiles([process.argv[2]], () => new Uint8Array());
const megabytes = files.reduce((sum, { bytes }) => sum + bytes.length, 0) / 1e6;
const begun = process.cpuUsage();
const { objects } = readManifests(files);
const taken = seconds(process.cpuUsage(begun));
const speed = (megabytes / taken).toFixed(1);
console.log(
  `${files.length} files, ${megabytes.toFixed(1)} MB, ${objects} objects: ${taken.toFixed(2)} CPU seconds, ${speed} MB/s`,
);
