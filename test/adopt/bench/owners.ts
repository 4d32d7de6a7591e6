/** The tools that deploy a release, and the person who changes its sources when a step says so. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OUT } from './command';
import { LIVE_INPUT } from '../../../src/adopt/release/leftovers';
import type { Cluster } from '../../nodes/cluster';
import { ArgoApplication, define } from '../../tools/argo-application';
import { definitionOf } from '../../tools/tools';
import { yamlOf } from '../../tools/versions';
import { ofFlux } from '../releases/surroundings';

export interface Place {
  readonly cluster: Cluster;
  readonly folder: string;
  readonly database: readonly any[];
  /** Empty if the release has only the database. */
  readonly application: readonly any[];
  /** Runs commands in `folder`. */
  type(commands: string): Promise<string>;
}

export interface Owner {
  /** The command that prints the input of `adopt`. */
  readonly input: string;
  install(): Promise<unknown>;
  /** Takes the database out of the sources, or removes the whole release from them. */
  dropDatabase(): Promise<unknown>;
  /** Undoes that. `rename` gives the objects the images of the rollback. */
  restoreDatabase(rename: (text: string) => string): Promise<unknown>;
  /** Runs beside the command that resumes the tool, and returns when the tool has applied its sources. */
  follow?(): Promise<unknown>;
  /** Does all that the tool may do after the last step, and fails unless it still deploys the application. */
  finish(): Promise<unknown>;
  end?(): Promise<unknown>;
}

export type OwnerAt = (place: Place) => Owner;

/** A chart with the application, and with the database as a subchart that a value switches off. */
function writeChart(
  { folder, cluster, database, application }: Place,
  change = (objects: readonly any[]) => yamlOf(objects),
): void {
  const write = (path: string, name: string, objects: readonly any[], more: object): void => {
    mkdirSync(join(folder, path, 'templates'), { recursive: true });
    writeFileSync(
      join(folder, path, 'Chart.yaml'),
      JSON.stringify({ apiVersion: 'v2', name, version: '1.0.0', ...more }),
    );
    const text = change(objects).replace(/(?<=namespace"?: ?"?)default\b/g, cluster.namespace);
    writeFileSync(join(folder, path, 'rendering.yaml'), text.replaceAll('.default.svc', `.${cluster.namespace}.svc`));
    writeFileSync(join(folder, path, 'templates/all.yaml'), '{{ .Files.Get "rendering.yaml" }}');
  };
  if (application.length === 0) return write('chart', 'database', database, {});
  write('chart', 'shop', application, {
    dependencies: [{ name: 'database', version: '1.0.0', condition: 'database.enabled' }],
  });
  write('chart/charts/database', 'database', database, {});
  return setEnabled(folder, true);
}

const setEnabled = (folder: string, enabled: boolean): void =>
  writeFileSync(join(folder, 'chart/values.yaml'), JSON.stringify({ database: { enabled } }));

/** `helm uninstall` must find nothing, or the upgraded release must have the application. */
const finishRelease = ({ type, application }: Place, records: string): Promise<string> =>
  type(
    application.length === 0
      ? `if helm uninstall shop -n ${records}; then exit 1; fi`
      : `helm upgrade shop ./chart -n ${records}; helm get manifest shop -n ${records} | grep -cw shop-web`,
  );

export const helm: OwnerAt = (place) => ({
  input: 'helm get manifest shop',
  install: () => {
    writeChart(place);
    return place.type('helm install shop ./chart');
  },
  dropDatabase: () => {
    setEnabled(place.folder, false);
    return place.type('helm upgrade shop ./chart');
  },
  restoreDatabase: (rename) => {
    writeChart(place, (objects) => rename(yamlOf(objects)));
    const isForgotten = existsSync(join(place.folder, OUT, 'old-values.yaml'));
    return place.type(
      `helm upgrade shop ./chart --take-ownership --force-conflicts ${isForgotten ? `--install -f ${OUT}/old-values.yaml` : ''}`,
    );
  },
  finish: () => finishRelease(place, place.cluster.namespace),
});

/**
 * Flux's layout with `targetNamespace`: the HelmRelease and Helm's records are in another namespace than the objects.
 * The command `flux` is the real one. helm-controller does not run: this makes its calls of Helm, and sets the status.
 */
export const fluxHelmRelease: OwnerAt = (place) => {
  const { cluster, type, folder, application } = place;
  const namespace = `${cluster.namespace}-flux`;
  const release = `helmrelease shop -n ${namespace}`;
  const write = (rename = (text: string) => text): void =>
    writeChart(place, (objects) => rename(yamlOf(ofFlux(objects, 'helm', namespace))));
  const declare = (suspend: boolean): Promise<string> =>
    cluster.type(
      'kubectl apply -f -',
      yamlOf([
        {
          apiVersion: 'helm.toolkit.fluxcd.io/v2',
          kind: 'HelmRelease',
          metadata: { name: 'shop', namespace },
          spec: { interval: '1h', releaseName: 'shop', targetNamespace: cluster.namespace, suspend },
        },
      ]),
    );
  const follow = async (): Promise<void> => {
    const observedGeneration = Number(
      await type(`until [ "$(kubectl get ${release} -o jsonpath={.spec.suspend})" != true ]; do sleep 1; done
      helm upgrade --install shop ./chart -n ${namespace} --take-ownership --force-conflicts > helm.log 2>&1 || { cat helm.log; exit 1; }
      kubectl get ${release} -o jsonpath={.metadata.generation}`),
    );
    const ready = {
      type: 'Ready',
      status: 'True',
      reason: 'Succeeded',
      message: '',
      observedGeneration,
      lastTransitionTime: '2026-01-01T00:00:00Z',
    };
    const status = { observedGeneration, storageNamespace: namespace, conditions: [ready] };
    await type(`kubectl patch ${release} --subresource=status --type=merge -p '${JSON.stringify({ status })}'`);
  };
  return {
    input: `helm get manifest shop -n ${namespace}`,
    follow,
    install: async () => {
      write();
      await define(cluster, definitionOf('helm.toolkit.fluxcd.io/v2', 'HelmRelease', true));
      await type(`kubectl create namespace ${namespace}`);
      await declare(false);
      await follow();
    },
    dropDatabase: async () => (application.length > 0 ? setEnabled(folder, false) : type(`kubectl delete ${release}`)),
    restoreDatabase: (rename) => {
      write(rename);
      return declare(true);
    },
    finish: () => finishRelease(place, namespace),
    end: () => type(`kubectl delete namespace ${namespace} --wait=false --ignore-not-found`),
  };
};

/** The real controllers of Argo CD. */
export const argoCd: OwnerAt = (place) => {
  const { cluster, type, folder } = place;
  const application = new ArgoApplication(cluster, join(folder, 'chart'));
  return {
    input: LIVE_INPUT,
    follow: () => application.synced(),
    install: async () => {
      writeChart(place);
      await application.start();
      await application.synced();
    },
    dropDatabase: () => {
      setEnabled(folder, false);
      return application.commit();
    },
    restoreDatabase: (rename) => {
      writeChart(place, (objects) => rename(yamlOf(objects)));
      return application.commit();
    },
    // A sync with pruning, also if the Application is in sync.
    finish: () =>
      type(`kubectl patch ${application.object} --type=merge -p '{"status":{"operationState":null},"operation":{"sync":{"prune":true}}}'
      kubectl wait ${application.object} --for=jsonpath={.status.operationState.phase}=Succeeded --timeout=5m
      kubectl get ${application.object} -o jsonpath={.status.resources[*].name} | grep -x shop-web`),
    end: () => application.end(),
  };
};
