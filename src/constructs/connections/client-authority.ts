/** The files by which the pods of one workload verify the servers, and for some engines log in. */
import { ApiObject } from 'cdk8s';
import { AuthorityMount } from './trust';
import { Login } from '../model/contract/client';
import { authorityForClients, Servers } from '../model/servers';
import { labelFrom } from '../render/names';
import { Container, differ, Pod, replaceByName } from '../render/workloads';

export class ClientAuthority {
  public readonly folder: string;
  private readonly name: string;

  /** @param copy the Secret with the login and the CA in the namespace of the workload, if that is not the role's own */
  constructor(
    private readonly servers: Servers,
    private readonly login: Login,
    object: ApiObject,
    private readonly copy: string | undefined,
  ) {
    const { name, metadata } = servers.workload;
    const { namespace } = metadata;
    this.name = labelFrom(differ(namespace, object.metadata.namespace) ? `${name}-${namespace}` : name, 'authority');
    this.folder = `/etc/${this.name}`;
  }

  public mountIn(pod: Pod, container: Container, isPooled: boolean): AuthorityMount {
    const mount = { name: this.name, mountPath: this.folder, readOnly: true };
    // A workload may have several logins to the same servers.
    pod.spec.volumes = replaceByName(pod.spec.volumes, { name: this.name, ...this.source(isPooled) });
    container.volumeMounts = replaceByName(container.volumeMounts, mount);
    return mount;
  }

  /** Of the servers' Secret, it has only the CA: that Secret also has their private key. */
  private source(isPooled: boolean): object {
    const { servers, copy, login } = this;
    const { trustBundle } = servers;
    if (login.isCertificate) return { secret: { secretName: copy ?? login.secretName } };
    const itemsOf = (key = 'ca.crt') => [{ key, path: 'ca.crt' }];
    if (trustBundle) return { configMap: { name: trustBundle.configMapName, items: itemsOf(trustBundle.key) } };
    if (copy) return { secret: { secretName: copy, items: itemsOf() } };
    const { secretName, key } = authorityForClients(servers, isPooled)!;
    return { secret: { secretName, items: itemsOf(key) } };
  }
}
