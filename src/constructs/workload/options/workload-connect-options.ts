/** Options of `StatefulWorkload.connect`. Name at least one variable. */
export interface WorkloadConnectOptions {
  /**
   * The variable that gets the URL, such as `http://search-client:7700`.
   *
   * @default - none
   */
  readonly url?: string;

  /**
   * The scheme of that URL.
   *
   * @default 'http'
   */
  readonly urlScheme?: string;

  /**
   * The variables that get the parts of the address.
   *
   * @default - none
   */
  readonly variables?: AddressVariables;

  /**
   * The port of the servers that the client uses.
   *
   * @default - the only port of the first container
   */
  readonly portNumber?: number;

  /**
   * The containers of the client that get the variables.
   *
   * @default - all, also its init containers
   */
  readonly containers?: string[];
}

/** The names of the variables for the parts of an address. */
export interface AddressVariables {
  /**
   * The variable for the host name.
   *
   * @default - none
   */
  readonly host?: string;

  /**
   * The variable for the port.
   *
   * @default - none
   */
  readonly port?: string;

  /**
   * The variable for `HOST:PORT`.
   *
   * @default - none
   */
  readonly address?: string;
}
