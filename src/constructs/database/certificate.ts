/** Objects of a database for cert-manager. Each is rendered after all calls of the user. */
import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { dnsSubdomain } from '../../admission/names';
import { CertificateOptions } from '../model/options/add-on-options';
import { metadataOf, Servers } from '../model/servers';
import { plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';
import { requireFreeNames } from '../workload/taken-names';

const CERT_MANAGER = 'cert-manager.io/v1';
const ID = 'IssuedCertificate';

/** Ten years. cert-manager takes no larger unit than hours. */
const CA_DURATION = '87600h';

export const hasCertificate = (database: Construct): boolean => database.node.tryFindChild(ID) !== undefined;

/** @param current gives the servers, which a later call may create anew */
export function createCertificate(current: () => Servers, options: CertificateOptions | undefined): ApiObject {
  const servers = current();
  const { scope, props, workload } = servers;
  if (props.tlsSecretKeys !== undefined) {
    refuse(
      scope,
      'there is a Certificate, and tlsSecretKeys',
      'cert-manager writes only the usual keys',
      'Leave tlsSecretKeys out',
    );
  }
  const { issuerName, issuerKind = 'Issuer', trustBundle } = options ?? { issuerName: createAuthority(servers) };
  if (!['Issuer', 'ClusterIssuer'].includes(issuerKind)) {
    refuse(
      scope,
      `issuerKind is '${issuerKind}'`,
      'cert-manager would issue nothing',
      "Write 'Issuer' or 'ClusterIssuer'",
    );
  }
  if (trustBundle) requireName(scope, 'trustBundle.configMapName', trustBundle.configMapName, dnsSubdomain);
  servers.trustBundle = trustBundle;
  const metadata = { ...metadataOf(servers), name: props.tlsSecretName };
  return plainObject(scope, ID, CERT_MANAGER, 'Certificate', metadata, () => ({
    secretName: props.tlsSecretName,
    issuerRef: { name: issuerName, kind: issuerKind },
    // OpenSearch needs a common name, and servers in Java a key in PKCS#8.
    commonName: workload.name,
    privateKey: { encoding: 'PKCS8' },
    dnsNames: dnsNames(current()),
    // Servers also show it to each other.
    usages: ['digital signature', 'key encipherment', 'server auth', 'client auth'],
  }));
}

/**
 * Returns the name of the Issuer. By default, a CA lasts 90 days and gets a new key at each renewal, and a client that
 * has read it at its start then rejects the servers.
 */
function createAuthority(servers: Servers): string {
  const { scope, props, workload } = servers;
  const name = `${workload.name}-ca`;
  if (props.tlsSecretName === name) {
    const why = 'the CA has a Secret and a Certificate of this name';
    refuse(scope, `tlsSecretName is '${name}'`, why, 'Leave tlsSecretName out');
  }
  const authority = new Construct(scope, 'Authority');
  const add = (id: string, kind: string, objectName: string, spec: object): ApiObject =>
    plainObject(authority, id, CERT_MANAGER, kind, { ...metadataOf(servers), name: objectName }, () => spec);
  const selfSigned = add('SelfSigned', 'Issuer', `${workload.name}-self-signed`, { selfSigned: {} });
  add('Certificate', 'Certificate', name, {
    isCA: true,
    commonName: name,
    secretName: name,
    duration: CA_DURATION,
    privateKey: { rotationPolicy: 'Never' },
    issuerRef: { name: selfSigned.name, kind: 'Issuer' },
  });
  add('Issuer', 'Issuer', name, { ca: { secretName: name } });
  requireFreeNames(authority);
  return name;
}

/** Some servers, such as MongoDB servers, announce their names with the namespace. */
function dnsNames({ certificateNames, workload }: Servers): string[] {
  const { namespace } = workload.metadata;
  if (namespace === undefined) return certificateNames;
  const short = certificateNames.filter((name) => /^(\*\.)?[^.]+$/.test(name));
  return [...new Set([...certificateNames, ...short.map((name) => `${name}.${namespace}.svc`)])];
}
