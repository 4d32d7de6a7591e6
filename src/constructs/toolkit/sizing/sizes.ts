import { Size, SizeRoundingBehavior } from 'cdk8s';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';

/**
 * Three quarters of the memory limit, in MiB, for the settings of a server. The rest is for memory outside these
 * settings; without it, the server would be killed at its limit.
 */
export function plannedMemory({ resources }: DatabaseRequest): number | undefined {
  const limit = resources?.memory?.limit;
  return limit && Math.floor((mebibytes(limit) * 3) / 4);
}

/** In MiB. A token request must not give a heap in which the server cannot start. */
const MIN_JAVA_REQUEST = 2048;

/**
 * As `plannedMemory`, but from the request if there is no limit. Elasticsearch and Cassandra would otherwise take up to
 * half of the node as their heap.
 */
export function javaMemory(request: DatabaseRequest): number {
  const planned = plannedMemory(request);
  if (planned !== undefined) return planned;
  const size = request.resources?.memory?.request;
  const requested = size ? mebibytes(size) : 0;
  return Math.floor((Math.max(requested, MIN_JAVA_REQUEST) * 3) / 4);
}

/** In MiB. Beyond it, Java cannot compress pointers, and they need twice the memory. */
const MAX_HEAP = 31 * 1024;

/** Half of the memory as options for the Java heap. The other half is for the file cache of the system. */
export function heap(request: DatabaseRequest): string {
  const memory = javaMemory(request);
  const size = Math.min(Math.floor((memory * 2) / 3), MAX_HEAP);
  return `-Xms${size}m -Xmx${size}m`;
}

/** The garbage collector of Go does not know the limit of the container. */
export function goMemory(request: DatabaseRequest): { [name: string]: string } {
  const memory = plannedMemory(request);
  return memory ? { GOMEMLIMIT: `${memory}MiB` } : {};
}

/** Rounded down. */
export const mebibytes = (size: Size): number => size.toMebibytes({ rounding: SizeRoundingBehavior.FLOOR });

/** Rounded down, and kept between two bounds. */
export const clamp = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, Math.floor(value)));
