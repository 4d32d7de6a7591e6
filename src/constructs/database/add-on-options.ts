/** Options of the objects for the Prometheus operator. */
export interface PrometheusOptions {
  /**
   * The labels by which your Prometheus selects the object. It silently ignores one without them. With
   * kube-prometheus-stack, write `{ release: NAME }` with the name of its Helm release.
   *
   * @default - only those of the database
   */
  readonly labels?: { [key: string]: string };
}

/** Options of `addCertificate`. */
export interface CertificateOptions {
  /** The name of an issuer of cert-manager with a private CA. Public ones do not sign the names of Services. */
  readonly issuerName: string;

  /**
   * `Issuer` or `ClusterIssuer`.
   *
   * @default 'Issuer'
   */
  readonly issuerKind?: string;
}
