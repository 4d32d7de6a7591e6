/** How the members of a server keep writes when one of them is lost. */
export enum Failover {
  /** A majority of the members has each write before it is acknowledged, and any majority elects a leader by itself. */
  MAJORITY = 'majority',

  /** Each member has each write before it is acknowledged, and any one member goes on alone by itself. */
  ANY_MEMBER = 'any-member',
}
