/** The names by which the sidecar that grows PVCs, its construct and the checker know each other. */

export const GROWTH_CONTAINER = 'grow-volumes';

/** The minor version of Kubernetes from which an init container can keep running. */
export const SIDECARS_SINCE = 29;

/** The volume of a ConfigMap with two keys for each volume that grows. A running sidecar sees their changes. */
export const GROWTH_LIMITS_VOLUME = 'growth-limits';
export const leastKeyOf = (volume: string): string => `${volume}.storage`;
export const mostKeyOf = (volume: string): string => `${volume}.maxStorage`;

/** The volume with the sidecar's token for the API server. */
export const GROWTH_TOKEN_VOLUME = 'growth-token';

/** The sidecar mounts each volume that grows below this folder. */
export const GROWING_FOLDER = '/volumes';

/** On a PVC: the time of the sidecar's last report. Its present refusal is in `REFUSAL_ANNOTATION` beside it. */
export const GROWTH_CHECKED_ANNOTATION = 'cdk8s-stateful/growth-checked';

/** Seconds between two reports without a change. */
export const GROWTH_REPORT_PERIOD = 3600;
