/** rclone's S3 server on real nodes, with a private CA. Each namespace that uses it knows it as `store`. */
import { HELPERS } from '../../src/images/helpers';
import { authority } from '../engines/shared/authority';
import { Cluster } from '../nodes/cluster';

/** The options of `Bucket.s3` beside the name `shop-backups` and the Secret `store`. */
export const ADDRESS = { endpoint: 'https://store:9000', caConfigMapName: 'store-ca' };

const PORTS = [{ port: 9000 }];
const SERVE =
  'mkdir -p /tmp/data/shop-backups; exec rclone serve s3 --config= --addr=:9000 --auth-key=key,secret --etag-hash=' +
  ' --cert=/tls/tls.crt --key=/tls/tls.key /tmp/data';

/** Points a program of the manual to this store. */
export const withTestStore = (program: string): string =>
  program.replace("region: 'eu-central-1'", `...${JSON.stringify(ADDRESS)}`);

export class Store {
  private readonly certificate = authority('DNS:store');

  /** Starts the server in this namespace, which can then use it. */
  constructor(private readonly home: Cluster) {
    const labels = { app: 'store' };
    const volumeMounts = [{ name: 'tls', mountPath: '/tls' }];
    const pod = {
      terminationGracePeriodSeconds: 1,
      containers: [{ name: 'store', image: HELPERS.rclone.image, command: ['sh', '-c', SERVE], volumeMounts }],
      volumes: [{ name: 'tls', secret: { secretName: 'store-tls' } }],
    };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
    home.setSecret('store-tls', this.certificate);
    home.apply([{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'store' }, spec }]);
    this.addService(home, { selector: labels, ports: PORTS });
  }

  public connect(cluster: Cluster): void {
    this.addService(cluster, { type: 'ExternalName', externalName: `store.${this.home.namespace}.svc.cluster.local` });
  }

  /** While it is frozen, connections get no answer. */
  public setFrozen(isFrozen: boolean): void {
    this.home.podsNamed('store-')[0].setFrozen(isFrozen);
  }

  private addService(cluster: Cluster, spec: object): void {
    cluster.setSecret('store', { AWS_ACCESS_KEY_ID: 'key', AWS_SECRET_ACCESS_KEY: 'secret' });
    cluster.apply([
      { kind: 'ConfigMap', metadata: { name: 'store-ca' }, data: { 'ca.crt': this.certificate['ca.crt'] } },
      { kind: 'Service', metadata: { name: 'store' }, spec },
    ]);
  }
}
