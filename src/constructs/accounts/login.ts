import { SecretKey } from '../model/contract/client';

/** One version of the password of a role. */
export interface Login {
  readonly user: string;
  /** The key of the password in the Secret that the servers mount. */
  readonly key: string;
  /** The Secret for applications. */
  readonly secretName: string;
  /** The user's Secret. Without one, the password stays as it is, or is generated. */
  readonly source?: SecretKey;
}
