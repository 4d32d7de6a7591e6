/** Options of `addDashboard`. */
export interface DashboardOptions {
  /**
   * The labels by which Grafana's sidecar selects the ConfigMap. The sidecar silently ignores a ConfigMap without them.
   *
   * @default - `grafana_dashboard: '1'`, as kube-prometheus-stack expects
   */
  readonly labels?: { [key: string]: string };
}

/** Options of `addCertificate`. For a host name outside of the cluster, write `dnsNames` in the options of its Service. */
export interface CertificateOptions {
  /** The name of an issuer of cert-manager with a private CA. Public CAs do not sign the names of Services. */
  readonly issuerName: string;

  /**
   * `Issuer` or `ClusterIssuer`.
   *
   * @default 'Issuer'
   */
  readonly issuerKind?: string;

  /**
   * The CAs that connected workloads trust. Name them if the CA of the issuer can change: a bundle can have the next CA
   * before the servers use it.
   *
   * @default - only the `ca.crt` of the servers' Secret. A client that reads it once, as Node does, rejects the servers
   * from a change of the CA until it restarts
   */
  readonly trustBundle?: TrustBundle;
}

/** A ConfigMap with CA certificates, such as the target of a Bundle of trust-manager. */
export interface TrustBundle {
  /** The name of the ConfigMap, in the namespace of each connected workload. */
  readonly configMapName: string;

  /**
   * Its key with the certificates in PEM format.
   *
   * @default 'ca.crt'
   */
  readonly key?: string;
}
