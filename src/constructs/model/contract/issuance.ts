/** How the servers of an engine use a certificate that their database issues. */
export interface Issuance {
  /** Whether clients can still log in without TLS. */
  readonly isOptional?: true;
  /** Whether servers with the certificate cannot work with those that run without it. */
  readonly needsFullStop?: true;
  /** Whether clients log in with a certificate, which the database issues too. */
  readonly hasClientCertificate?: true;
}
