import { Chart, Size, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { StatefulWorkload, StatefulWorkloadProps } from '../../src';
import { admit, isAdmittedKind } from '../../src/admission/admit';
import { defaultGates } from '../../src/kubernetes/gates';
import { versionIn } from '../../src/kubernetes/version';
import { PROPERTIES_ANNOTATION, CONSTRUCT_ANNOTATION } from '../../src/manifest/annotations';

/** The oldest known version, the default of the prover, and a recent version. */
export const VERSIONS = ['1.28', '1.34', '1.36'];

/** A web server with one claim and default values for everything else. */
export function withWeb(scope: Construct, props: StatefulWorkloadProps = {}, id = 'web'): StatefulWorkload {
  const workload = new StatefulWorkload(scope, id, props);
  const claim = workload.addClaim('www', { storage: Size.gibibytes(1) });
  workload
    .addContainer({ image: 'nginx:1.21', ports: [{ number: 80, name: 'web' }] })
    .mount('/usr/share/nginx/html', claim);
  return workload;
}

export function objects(chart: Chart, kind: string): any[] {
  return Testing.synth(chart).filter((object) => object.kind === kind);
}

export function podOf(chart: Chart): any {
  return objects(chart, 'StatefulSet')[0].spec.template.spec;
}

/**
 * Errors of the API server for these objects, and for the pods and claims that the controller creates from them.
 *
 * @param old existing objects; a new object with the kind and name of one of them is an update
 */
export function refusals(version: string, manifests: readonly any[], old: readonly any[] = []): string[] {
  const cluster = { gates: defaultGates(versionIn(version)!) };
  const errors = manifests
    .filter(({ kind }) => isAdmittedKind(kind))
    .flatMap((object) => {
      const before = old.find(({ kind, metadata }) => kind === object.kind && metadata.name === object.metadata.name);
      const kept = before && applied(admit(version, object.kind, applied(before), undefined, cluster).defaulted);
      return admit(version, object.kind, applied(object), kept, cluster).message ?? [];
    });
  const created = manifests.filter(({ kind }) => kind === 'StatefulSet').flatMap(createdFrom);
  return [
    ...errors,
    ...created.flatMap((object) => admit(version, object.kind, object, undefined, cluster).message ?? []),
  ];
}

/**
 * The first pod of a StatefulSet and its claims. The API server does not validate them with the set, so errors would
 * appear only when the controller creates them.
 */
function createdFrom({ metadata, spec }: any): any[] {
  const replica = `${metadata.name}-${spec.ordinals?.start ?? 0}`;
  const { template, volumeClaimTemplates = [] } = spec;
  const claims = volumeClaimTemplates.map((claim: any) => ({
    name: claim.metadata.name,
    persistentVolumeClaim: { claimName: `${claim.metadata.name}-${replica}` },
  }));
  const pod = {
    metadata: { ...template.metadata, name: replica, namespace: 'default' },
    spec: { ...template.spec, volumes: [...(template.spec.volumes ?? []), ...claims] },
  };
  return [
    { apiVersion: 'v1', kind: 'Pod', ...pod },
    ...volumeClaimTemplates.map((claim: any) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      ...claim,
      metadata: { ...claim.metadata, name: `${claim.metadata.name}-${replica}`, namespace: 'default' },
    })),
  ];
}

/** The object as kubectl sends it, with a namespace, and with the address that the API server assigns to a Service. */
function applied(object: any): any {
  const metadata = { namespace: 'default', ...object.metadata };
  if (object.kind !== 'Service') return { ...object, metadata };
  const { clusterIP = '10.0.0.1' } = object.spec;
  return { ...object, metadata, spec: { ...object.spec, clusterIP, clusterIPs: [clusterIP] } };
}

/** The objects without the annotation that quotes the program, in which two spellings of one database differ. */
export const withoutProperties = <T>(manifests: T): T =>
  JSON.parse(JSON.stringify(manifests, (key, value) => (key === PROPERTIES_ANNOTATION ? undefined : value)));

/** The objects without the annotation that names the path of the construct. */
export const withoutPath = <T>(manifests: T): T =>
  JSON.parse(JSON.stringify(manifests, (key, value) => (key === CONSTRUCT_ANNOTATION ? undefined : value)));
