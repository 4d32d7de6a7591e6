import { ApiObject, ApiObjectMetadataDefinition, Duration, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { HELPERS } from '../../images/helpers';
import {
  connectionKeys,
  connectionSecrets,
  copiesSecretName,
  Declarations,
  declared,
  loginsOf,
  sharedLogins,
  sources,
  userPasswords,
} from './declarations';
import { createIssuer, Issuer } from './issuer';
import * as kplus from '../kplus';
import { AccountSupport } from '../model/contract/account-support';
import { SecretKey } from '../model/contract/client';
import { ACCOUNTS_ROLE, accountsName, currentJobKey, poolerSecretName, taskLabels } from '../model/names';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { placedPod, pullSecretNames } from '../pods/supporting-pod';
import { Metadata, plainObject } from '../render/plain-object';
import { script } from '../scripts/script';
import { projectedVolume } from '../storage/projected-volume';
import { addRights, DEFAULT_TOKEN_FOLDER, Right, SHORT_TOKEN_SOURCES } from '../workload/api-access';
import { ACCOUNTS } from '../toolkit/logins/credentials';
import { unawaited } from '../toolkit/tls/issuance';
import { refuse } from '../validation/refuse';
import { checksumOfFiles } from '../scripts/checksum';
import { withoutStatelessDefaults } from '../workload/container-defaults';
import { SMALL, UNPRIVILEGED, values } from '../pod-parts/container-parts';
import { StatefulWorkload } from '../workload/stateful-workload';
import { requireFreeNames } from '../workload/taken-names';

/** A folder in memory that both containers share. Their scripts have it, too. */
const LOGINS = '/logins';
const CA_FOLDER = '/authority';
const [CHECK, SHARE] = ['check', 'share'];

/**
 * The Deployment that hands passwords to the servers and tries each login, with its ConfigMap and its rights.
 *
 * The servers cannot mount the Secrets of roles themselves, because a new role would change their pod template.
 */
export class AccountsDeployment extends kplus.AbstractPod {
  public readonly resourceType = 'deployments';
  public readonly podMetadata: ApiObjectMetadataDefinition;
  public readonly configMap: ApiObject;
  protected readonly apiObject: ApiObject;
  private readonly mounts: kplus.VolumeMount[];
  private readonly accountName: string;
  private readonly ownMetadata: Metadata;
  private readonly token: kplus.VolumeMount;
  private readonly issuer?: Issuer;
  private filesOfEngine: AccountSupport['files'];

  constructor(
    private readonly accounts: Declarations & Construct,
    workload: StatefulWorkload,
    private readonly props: StatefulDatabaseProps,
    private readonly serverImage: string,
  ) {
    super(accounts, 'Deployment', { securityContext: props.securityContext ?? props.engine.securityContext });
    const name = accountsName(workload.name);
    const selector = taskLabels(workload, ACCOUNTS_ROLE);
    const labels = { ...props.labels, ...selector };
    const metadata = { name, namespace: workload.metadata.namespace, labels };
    const data = Lazy.any({ produce: () => ({ ...this.files(), ...this.jobKeys(accounts.currentJobs) }) });
    this.ownMetadata = metadata;
    this.configMap = new ApiObject(this, 'ConfigMap', { apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
    this.accountName = props.serviceAccount?.name === name ? `${name}-passwords` : name;
    const rights = addRights(this, metadata, () => this.rights(), this.accountName);
    const configMap = kplus.ConfigMap.fromConfigMapName(this, 'Files', name);
    const memory = { medium: kplus.EmptyDirMedium.MEMORY };
    this.mounts = [
      { path: ACCOUNTS, volume: kplus.Volume.fromConfigMap(this, 'FilesVolume', configMap, { name: 'accounts' }) },
      { path: LOGINS, volume: kplus.Volume.fromEmptyDir(this, 'Logins', 'logins', memory) },
    ];
    const token = projectedVolume(this, 'Token', 'token', () => [...SHORT_TOKEN_SOURCES, ...userPasswords(accounts)]);
    this.token = { path: DEFAULT_TOKEN_FOLDER, volume: token, readOnly: true };
    if (accounts.issuance) {
      this.issuer = createIssuer(this, workload, accounts.issuance, props.accounts);
      this.addInitContainer(this.completed(this.issuer.copier));
    }
    this.addCopier();
    // Two pods could generate two passwords for the same role.
    const strategy = { type: 'Recreate' };
    const spec = { replicas: Math.min(1, props.replicas), strategy, selector: { matchLabels: selector } };
    const render = () => kplus.k8s.KubeDeployment.manifest({ spec: { ...spec, template: this.template() } }).spec;
    this.apiObject = plainObject(this, 'Resource', 'apps/v1', 'Deployment', metadata, render);
    this.apiObject.addDependency(this.configMap, ...rights);
    this.podMetadata = new ApiObjectMetadataDefinition({ labels, apiObject: this.apiObject });
    requireFreeNames(this);
  }

  /** Adds the container that tries each login, unless it is there. Without support, the Secret of a login is written untried. */
  public checkLogins(support: AccountSupport | undefined): void {
    const [copier] = this.containers;
    if (this.has(CHECK)) return;
    this.filesOfEngine = support?.files;
    if (!support || this.accounts.followsBucket) {
      copier.env.addVariable('UNCHECKED', kplus.EnvValue.fromValue('yes'));
      return;
    }
    const { command, environment, image = this.serverImage, mounts } = support.check;
    const readiness = kplus.Probe.fromCommand(['sh', '-c', script('shared/logins-ready.sh')], {
      periodSeconds: Duration.seconds(10),
      timeoutSeconds: Duration.seconds(10),
      failureThreshold: 2,
    });
    this.add({ name: CHECK, image, command, envVariables: environment, volumeMounts: mounts, readiness });
  }

  /**
   * Copies the Secret of a login to the namespace of a workload, and returns the name of the copy.
   *
   * @param authority gives the CA certificate, if the copy needs it. A later pooler changes it
   */
  public shareLogin(secretName: string, workload: ApiObject, authority: () => SecretKey | undefined): string {
    if (!this.has(SHARE)) this.addSharer();
    if (authority() && !this.node.tryFindChild('SharedAuthority')) this.shareAuthority(authority);
    return this.accounts.sharedLogins.add({ ...this.ownMetadata, account: this.accountName }, secretName, workload);
  }

  /** Each apply replaces these keys, also with a tool that prunes no Job. See migrations/await-turn.sh. */
  public jobKeys(jobs: readonly ApiObject[]): { [key: string]: string } {
    const checksum = checksumOfFiles(this.files());
    const keys = jobs.map((job) => currentJobKey(job.toJson().metadata.name));
    return Object.fromEntries(keys.map((key) => [key, checksum]));
  }

  private has(container: string): boolean {
    return this.containers.some(({ name }) => name === container);
  }

  private addSharer(): void {
    const { accounts, props } = this;
    this.add({
      name: SHARE,
      image: props.accounts?.image ?? HELPERS.curl.image,
      command: ['sh', '-c', script('shared/share-logins.sh', { token_folder: DEFAULT_TOKEN_FOLDER })],
      envVariables: values({ LABELS: JSON.stringify(secretLabels(accounts.setName, props.labels)) }),
      volumeMounts: [this.token],
    });
  }

  private shareAuthority(authority: () => SecretKey | undefined): void {
    const sharer = this.containers.find(({ name }) => name === SHARE)!;
    const volume = projectedVolume(this, 'SharedAuthority', 'shared-authority', () => {
      const { secretName: name, key } = authority()!;
      return [{ secret: { name, items: [{ key, path: 'ca.crt' }] } }];
    });
    sharer.mount(CA_FOLDER, volume, { readOnly: true });
    sharer.env.addVariable('CA_FILE', kplus.EnvValue.fromValue(`${CA_FOLDER}/ca.crt`));
  }

  private addCopier(): void {
    const { accounts, props } = this;
    this.add({
      name: 'passwords',
      image: props.accounts?.image ?? HELPERS.curl.image,
      command: ['sh', '-c', script('shared/copy-passwords.sh', { token_folder: DEFAULT_TOKEN_FOLDER })],
      envVariables: values({
        SECRET: Lazy.any({ produce: () => copiesSecretName(accounts) }),
        LABELS: JSON.stringify(secretLabels(accounts.setName, props.labels)),
        POOLER_SECRET: Lazy.any({ produce: () => (accounts.hasPooler ? poolerSecretName(accounts.setName) : '') }),
        ...this.issuer?.variables,
      }),
      volumeMounts: [this.token, ...(this.issuer?.mounts ?? [])],
      readiness: kplus.Probe.fromCommand(['sh', '-c', script('shared/passwords-ready.sh')], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
        failureThreshold: 1,
      }),
    });
  }

  private add(container: kplus.ContainerProps): void {
    const volumeMounts = [...this.mounts, ...(container.volumeMounts ?? [])];
    this.addContainer(this.completed({ ...container, volumeMounts }));
  }

  private completed(container: kplus.ContainerProps): kplus.ContainerProps {
    const whole = { ...container, resources: SMALL, securityContext: UNPRIVILEGED };
    return withoutStatelessDefaults(whole, this.securityContext.ensureNonRoot);
  }

  private files(): { [name: string]: string } {
    const { accounts } = this;
    const files: { [name: string]: string } = {
      ...this.filesOfEngine,
      declared: declared(accounts),
      sources: sources(accounts),
    };
    if (accounts.connections.secrets.length > 0) files['connection-secrets'] = connectionSecrets(accounts);
    if (this.issuer) files['certificate-names'] = accounts.issuedNames.map((name) => `${name}\n`).join('');
    const keys = connectionKeys(accounts);
    if (keys) files['connection-keys'] = keys;
    if (accounts.sharedLogins.all.length > 0) files['shared-logins'] = sharedLogins(accounts);
    return files;
  }

  /** With the checksum, the rollout of the Deployment ends when the new declarations are in force. */
  private template(): kplus.k8s.PodTemplateSpec {
    const { accounts } = this;
    const pod = placedPod(this, this.props.accounts?.scheduling, pullSecretNames(this.props));
    const annotations = { 'cdk8s-stateful/accounts': checksumOfFiles(this.files()) };
    return {
      metadata: { ...this.podMetadata.toJson(), annotations },
      spec: {
        ...pod,
        // The pod has to start before it can write the certificate.
        volumes: pod.volumes?.map((each) => (this.issuer ? unawaited(each, accounts.setName) : each)),
        serviceAccountName: this.accountName,
        enableServiceLinks: false,
      },
    };
  }

  /** Each right is limited to names. For `create`, that works only with server-side apply, which the script uses. */
  private rights(): Right[] {
    const { connections, credentials, hasPooler, setName } = this.accounts;
    const logins = loginsOf(this.accounts);
    const generated = credentials?.isGenerated ? [credentials.secretName] : [];
    const written = [copiesSecretName(this.accounts), ...generated, ...logins.map(({ secretName }) => secretName)];
    written.push(...(this.issuer?.secretNames ?? []));
    if (hasPooler) written.push(poolerSecretName(setName));
    const read = [...new Set(logins.flatMap(({ source }) => source?.secretName ?? []))];
    if (this.accounts.followedSecret) read.push(this.accounts.followedSecret);
    for (const { name } of connections.secrets) {
      if ([...written, ...read, credentials?.secretName].includes(name)) {
        const why = 'the database has another Secret of this name, whose password would be replaced';
        refuse(this.accounts, `a connection Secret is called '${name}'`, why, 'Write another name');
      }
      written.push(name);
    }
    const reading = ['get', 'watch'];
    const rights: Right[] = [
      { resources: ['secrets'], verbs: [...reading, 'create', 'patch'], resourceNames: written },
    ];
    // An empty list of names would allow all.
    if (read.length > 0) rights.push({ resources: ['secrets'], verbs: reading, resourceNames: read });
    return [...rights, ...(this.issuer?.rights(hasPooler) ?? [])];
  }
}

/** Without `app.kubernetes.io/instance`: Argo CD can take an object with this label for its own, and prune it. */
function secretLabels(set: string, labels: { [key: string]: string } = {}): { [key: string]: string } {
  const { 'app.kubernetes.io/instance': _instance, ...others } = labels;
  return { ...others, 'cdk8s-stateful/passwords-of': set };
}
