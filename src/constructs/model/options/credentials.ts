import { ApiObject, ApiObjectMetadata, Duration, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { dnsSubdomain } from '../../../admission/names';
import { explain } from '../../validation/refuse';
import { checkSecretName, requireName, requireSeconds } from '../../validation/require';
import { madeBy } from '../../validation/factory-call';

/** Options of `Credentials.fromExternalSecret`. */
export interface ExternalSecretOptions {
  /** The name of the SecretStore. */
  readonly storeName: string;

  /**
   * Whether the store is a ClusterSecretStore.
   *
   * @default false
   */
  readonly clusterStore?: boolean;

  /** The name of the secret in the store, such as `production/orders`. */
  readonly remoteKey: string;

  /**
   * The properties of that secret, if their names differ from the keys: `{ password: 'admin_password' }`.
   *
   * @default - the keys that the engine or the role needs
   */
  readonly properties?: { [key: string]: string };

  /**
   * The time between two reads of the store.
   *
   * @default - the default of the operator: an hour
   */
  readonly refreshInterval?: Duration;
}

/** The source of passwords, for the servers or for a role. No manifest contains a password in plain text. */
export class Credentials {
  /**
   * Random passwords, made in the cluster after the first apply. Their Secret is in no manifest and has no owner, so it
   * outlives the database as the PVCs do, even if Argo CD or Flux prune.
   */
  public static generated(): Credentials {
    return madeBy(
      'generated',
      {},
      new Credentials((_scope, { name }) => ({ secretName: name, keys: {}, isGenerated: true })),
    );
  }

  /**
   * A Secret that you create, in the namespace of the chart.
   *
   * @param name the name of the Secret
   * @param keys its keys, if they are not the expected ones: `{ password: 'postgres-password' }`
   */
  public static fromSecretName(name: string, keys: { [key: string]: string } = {}): Credentials {
    const credentials = new Credentials((scope) => {
      checkSecretName(scope, 'the name of a Secret', name);
      return { secretName: name, keys, isGenerated: false };
    });
    return madeBy('fromSecretName', { name, keys }, credentials);
  }

  /**
   * Adds an ExternalSecret with each key that is needed. Its Secret stays if the ExternalSecret is deleted.
   *
   * @param options the store, and the secret in it
   * @see https://external-secrets.io/latest/api/externalsecret/
   */
  public static fromExternalSecret(options: ExternalSecretOptions): Credentials {
    return madeBy(
      'fromExternalSecret',
      options,
      new Credentials((scope, wanted) => addExternalSecret(scope, wanted, options)),
    );
  }

  /**
   * Adds a SealedSecret. Its Secret stays if the SealedSecret is deleted. A missing key is an error at synthesis.
   *
   * @param name the name for which the values were sealed, in the namespace of the chart
   * @param encryptedData for each key, the output of `kubeseal --raw`
   * @see https://github.com/bitnami-labs/sealed-secrets
   */
  public static fromSealedSecret(name: string, encryptedData: { [key: string]: string }): Credentials {
    return madeBy(
      'fromSealedSecret',
      { name, encryptedData },
      new Credentials((scope, wanted) => addSealedSecret(scope, { ...wanted, name }, encryptedData)),
    );
  }

  /** @internal */
  public readonly _bind: Binder;

  private constructor(bind: Binder) {
    this._bind = bind;
  }
}

type Binder = (scope: Construct, wanted: WantedSecret) => BoundSecret;

/** @internal */
export interface WantedSecret {
  /** The name of the Secret, unless the user gives one. */
  readonly name: string;
  readonly metadata: ApiObjectMetadata;
  /** The required keys. It is complete only at synthesis. */
  readonly keys: ReadonlySet<string>;
}

/** @internal */
export interface BoundSecret {
  readonly secretName: string;
  /** The keys that have other names in this Secret. */
  readonly keys: { readonly [key: string]: string };
  readonly isGenerated: boolean;
}

function addExternalSecret(scope: Construct, wanted: WantedSecret, options: ExternalSecretOptions): BoundSecret {
  const { name, metadata, keys } = wanted;
  const { storeName, clusterStore, remoteKey, properties = {}, refreshInterval } = options;
  requireName(scope, 'storeName', storeName, dnsSubdomain);
  requireSeconds(scope, 'refreshInterval', refreshInterval);
  const data = (): object[] =>
    [...new Set([...keys, ...Object.keys(properties)])].map((key) => ({
      secretKey: key,
      remoteRef: { key: remoteKey, property: properties[key] ?? key },
    }));
  new ApiObject(scope, `ExternalSecret-${name}`, {
    apiVersion: 'external-secrets.io/v1',
    kind: 'ExternalSecret',
    metadata: { ...metadata, name },
    spec: {
      secretStoreRef: { kind: clusterStore ? 'ClusterSecretStore' : 'SecretStore', name: storeName },
      refreshInterval: refreshInterval && `${refreshInterval.toSeconds()}s`,
      // Without a template, the Secret inherits the labels by which Argo CD recognizes objects to prune.
      target: { name, creationPolicy: 'Orphan', template: { metadata: { labels: { [KEPT_LABEL]: 'true' } } } },
      data: Lazy.any({ produce: data }),
    },
  });
  return { secretName: name, keys: {}, isGenerated: false };
}

/** The label of Secrets that outlive their database. */
const KEPT_LABEL = 'cdk8s-stateful/kept';

function addSealedSecret(
  scope: Construct,
  { name, metadata, keys }: WantedSecret,
  encryptedData: { [key: string]: string },
): BoundSecret {
  requireName(scope, 'the name of a SealedSecret', name, dnsSubdomain);
  const id = `SealedSecret-${name}`;
  const annotations = { 'sealedsecrets.bitnami.com/skip-set-owner-references': 'true' };
  const sealed =
    scope.node.tryFindChild(id) ??
    new ApiObject(scope, id, {
      apiVersion: 'bitnami.com/v1alpha1',
      kind: 'SealedSecret',
      metadata: { ...metadata, name, annotations },
      spec: { encryptedData, template: { metadata: { annotations } } },
    });
  sealed.node.addValidation({
    validate: () =>
      [...keys]
        .filter((key) => !(key in encryptedData))
        .map((key) =>
          explain(
            `the SealedSecret '${name}' has no key '${key}'`,
            'pods that need it would not start',
            `Seal a value with kubeseal --raw --name ${name}, and add it under this key`,
          ),
        ),
  });
  return { secretName: name, keys: {}, isGenerated: false };
}
