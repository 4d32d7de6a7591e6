import { ApiObject, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { keepApartLike } from './pooler-placement';
import { CERTIFICATES, poolerSettings, PORT, USERS_FILE } from './pooler-settings';
import { HELPERS } from '../../images/helpers';
import { CONFIGURATION_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { POOLER, poolerSecretName, taskLabels } from '../model/names';
import { PoolerOptions } from '../model/options/pooler-options';
import { authorityForClients, certificateFile, Servers } from '../model/servers';
import { curlContainer, leavesUserToCluster } from '../pods/supporting-pod';
import { editRendered } from '../render/phases';
import { Metadata } from '../render/plain-object';
import { requirePod } from '../render/workloads';
import { script } from '../scripts/script';
import { addRights, SHORT_TOKEN_VOLUME, TOKEN_FOLDER, TOKEN_MOUNT } from '../workload/api-access';
import { checkCertificates } from '../toolkit/tls/checked-certificates';
import { demandsTls } from '../toolkit/tls/issuance';
import { requireWhole } from '../validation/require';
import { checksumOfFiles } from '../scripts/checksum';
import { RESTRICTED, SMALL } from '../pod-parts/container-parts';
import { renderContainer } from '../workload/render-container';
import { requireFreeNames } from '../workload/taken-names';

const CONTAINER = 'pgbouncer';
/** https://github.com/cloudnative-pg/pgbouncer-containers */
const POOLER_USER = 998;

const SETTINGS = '/settings';
const SETTINGS_KEY = 'pgbouncer.ini';
/** Pods without the issued certificate read the first key again, and they run until all servers have that certificate. */
const ISSUED_KEY = 'pgbouncer-tls.ini';

/** PgBouncer in front of the primary, for all roles. A new role or password changes none of its pods. */
export class Pooler extends Construct {
  public readonly deployment: ApiObject;
  private readonly metadata: Metadata;
  private readonly selector: { [key: string]: string };

  constructor(
    private readonly servers: Servers,
    private readonly options: PoolerOptions,
  ) {
    super(servers.scope, 'Pooler');
    const { workload, props } = servers;
    const { replicas = Math.min(2, props.replicas) } = options;
    requireWhole(this, 'replicas', replicas);
    const name = `${workload.name}-${POOLER}`;
    const matchLabels = (this.selector = taskLabels(workload, POOLER));
    const labels = { ...props.labels, ...matchLabels };
    this.metadata = { name, namespace: workload.metadata.namespace, labels };
    servers.accounts.servePooler();
    requireFreeNames(this);

    const data = {
      [SETTINGS_KEY]: poolerSettings(this, servers, options, demandsTls(servers.request)),
      ...(servers.request.generatedCertificate && { [ISSUED_KEY]: poolerSettings(this, servers, options, true) }),
    };
    const settings = this.add('v1', 'ConfigMap', { data });
    const rights = addRights(this, this.metadata, () => [
      { resources: ['secrets'], resourceNames: [poolerSecretName(workload.name)], verbs: ['get'] },
    ]);
    const annotations = { [CONFIGURATION_ANNOTATION]: checksumOfFiles(data) };
    this.deployment = this.add('apps/v1', 'Deployment', {
      spec: { replicas, selector: { matchLabels }, template: { metadata: { labels, annotations }, spec: this.pod() } },
    });
    this.deployment.addDependency(settings, ...rights);
    editRendered(this.deployment, 'complete', (json) =>
      checkCertificates(requirePod(this.deployment, json), [CONTAINER]),
    );
    if (replicas > 1 && replicas <= props.replicas) {
      editRendered(this.deployment, 'complete', (json) => keepApartLike(ApiObject.of(workload), this.deployment, json));
    }
    servers.pods.add(this.deployment, { role: POOLER, destination: 'api-server' });
    this.add('v1', 'Service', { spec: { selector: matchLabels, ports: [{ name: 'postgresql', port: PORT }] } });
    if (replicas > 1) {
      this.add('policy/v1', 'PodDisruptionBudget', { spec: { maxUnavailable: 1, selector: { matchLabels } } });
    }
  }

  /** Admits the same clients as the policy of the servers. Without that, the pooler would be a way around it. */
  public closeLike(policy: ApiObject): void {
    const ingress = (): object[] =>
      policy
        .toJson()
        .spec.ingress.filter(({ ports = [] }: kplus.k8s.NetworkPolicyIngressRule) =>
          ports.some(({ port }) => Number(port) === PORT),
        );
    this.add('networking.k8s.io/v1', 'NetworkPolicy', {
      spec: {
        podSelector: { matchLabels: this.selector },
        policyTypes: ['Ingress'],
        ingress: Lazy.any({ produce: ingress }),
      },
    });
  }

  private add(apiVersion: string, kind: string, fields: object): ApiObject {
    return new ApiObject(this, kind, { apiVersion, kind, metadata: this.metadata, ...fields });
  }

  private pod(): object {
    const { servers } = this;
    const { name } = this.metadata;
    const { image = HELPERS.pooler.image, resources = SMALL } = this.options;
    const { workload, props } = servers;
    const usersMount = { name: 'users', mountPath: USERS_FILE.replace(/\/[^/]+$/, '') };
    const users = curlContainer(
      servers,
      'users',
      script('postgresql/pooler/pooler-users.sh', { token_folder: TOKEN_FOLDER, users_file: USERS_FILE }),
      { SECRET: poolerSecretName(workload.name) },
    );
    const start = script('postgresql/pooler/pooler.sh', {
      settings_file: `${SETTINGS}/${SETTINGS_KEY}`,
      users_file: USERS_FILE,
      port: PORT,
      certificate_file: `${CERTIFICATES}/tls.crt`,
    });
    const certificates = this.certificates();
    const key = servers.request.generatedCertificate ? ISSUED_KEY : SETTINGS_KEY;
    const user = leavesUserToCluster(props) ? undefined : (props.securityContext?.user ?? POOLER_USER);
    return {
      serviceAccountName: name,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      priorityClassName: props.priorityClassName,
      imagePullSecrets: props.imagePullSecretNames?.map((each) => ({ name: each })),
      securityContext: { runAsUser: user, fsGroup: props.securityContext?.fsGroup ?? user },
      topologySpreadConstraints: [
        {
          topologyKey: kplus.Topology.HOSTNAME.key,
          maxSkew: 1,
          whenUnsatisfiable: 'ScheduleAnyway',
          labelSelector: { matchLabels: this.selector },
        },
      ],
      containers: [
        {
          ...renderContainer({ name: CONTAINER, image, command: ['sh', '-c', start], resources }),
          ports: [{ name: 'postgresql', containerPort: PORT }],
          readinessProbe: { tcpSocket: { port: PORT }, periodSeconds: 2 },
          securityContext: RESTRICTED,
          volumeMounts: [
            { name: 'settings', mountPath: SETTINGS, readOnly: true },
            { ...usersMount, readOnly: true },
            ...certificates.map((volume) => ({ name: volume.name, mountPath: CERTIFICATES, readOnly: true })),
          ],
        },
        { ...users, securityContext: RESTRICTED, volumeMounts: [TOKEN_MOUNT, usersMount] },
      ],
      volumes: [
        { name: 'settings', configMap: { name, items: [{ key, path: SETTINGS_KEY }] } },
        { name: 'users', emptyDir: { medium: 'Memory' } },
        SHORT_TOKEN_VOLUME,
        ...certificates,
      ],
    };
  }

  private certificates(): { readonly name: string; readonly secret: object }[] {
    const secretName = this.servers.props.tlsSecretName;
    if (secretName === undefined) return [];
    const items = ['ca.crt', 'tls.crt', 'tls.key'].map((path) => ({
      key: (path === 'ca.crt' ? authorityForClients(this.servers) : certificateFile(this.servers, path))!.key,
      path,
    }));
    return [{ name: 'certificates', secret: { secretName, items, defaultMode: 0o440 } }];
  }
}
