import { Duration } from 'cdk8s';

/** A recovery or a first copy takes as long as the data is large, and a restart would begin it again. */
const STARTUP_TIMEOUT = Duration.days(7);

/** The `failureThreshold` of a startup probe. The property `startupTimeout` overrides it. */
export const startupAttempts = (periodSeconds: number): number => STARTUP_TIMEOUT.toSeconds() / periodSeconds;
