import { MigrationOptions } from '../model/options/connect-options';

/** A migration of either kind. Without an image, it is derived from the `container` of its first workload. */
export interface MigrationRequest extends Partial<MigrationOptions> {
  readonly container?: string;
}
