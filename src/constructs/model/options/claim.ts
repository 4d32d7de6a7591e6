import { IConstruct } from 'constructs';
import { dnsSubdomain } from '../../../admission/names';
import { refuse } from '../../validation/refuse';
import { requireLabels, requireName } from '../../validation/require';
import type { StatefulWorkload } from '../../workload/stateful-workload';
import { madeBy } from '../../validation/factory-call';

/** The metadata of the PVCs of a database. */
export interface ClaimTemplateOptions {
  /**
   * Labels of the PVCs.
   *
   * @default - only the labels of the selector of the StatefulSet, which the controller adds
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of the PVCs.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/**
 * The place where the servers of a database keep their data.
 *
 * Choose it before the first deployment: the API server rejects any change of the volumeClaimTemplates of a
 * StatefulSet, also of their labels. `plan` prints the steps for a database that runs.
 */
export class Claim {
  /**
   * Each server gets a PVC of its own, of the size `storage`.
   *
   * @param options labels and annotations of these PVCs
   */
  public static template(options: ClaimTemplateOptions = {}): Claim {
    const claim = new Claim((database, workload) => {
      requireLabels(database, 'the labels of the PVC', options.labels);
      for (const template of workload._claimTemplates) template._addMetadata(options);
    });
    return madeBy('template', options, claim);
  }

  /**
   * An existing PVC, for a database with one server. Give its size in `storage`: some settings of the engines follow
   * it. The server refuses to start if the PVC has data of its engine in another directory than its own.
   *
   * @param name the name of the PersistentVolumeClaim, in the namespace of the chart
   */
  public static existing(name: string): Claim {
    const claim = new Claim(
      (database, workload) => {
        requireName(database, 'the name of the PVC', name, dnsSubdomain);
        if (workload.replicas! > 1) {
          refuse(
            database,
            `${workload.replicas} servers share the PVC '${name}'`,
            "they would write each other's files",
            'Write replicas: 1, or leave claim out',
          );
        }
        const names = workload._claimTemplates.map((template) => template.name);
        if (names.length !== 1) {
          refuse(
            database,
            `the engine has ${names.length} PVCs (${names.join(', ')}), and '${name}' is one`,
            'the server would start with a part of its data',
            'Leave claim out, and choose name and claimName so that the PVCs are called <claimName>-<name>-0',
          );
        }
        workload._replaceClaims(() => ({ persistentVolumeClaim: { claimName: name } }));
      },
      { existingName: name },
    );
    return madeBy('existing', { name }, claim);
  }

  /**
   * No PVC, for a cache: a server loses its data whenever its pod is replaced, also by an update. The data is on the
   * disk of the node, and a pod that writes more than `storage` is evicted.
   */
  public static none(): Claim {
    const claim = new Claim(
      (_database, workload) => {
        workload._replaceClaims((storage) => ({ emptyDir: { sizeLimit: { value: storage.asString() } } }));
      },
      { isEphemeral: true },
    );
    return madeBy('none', {}, claim);
  }

  /**
   * Changes the claims that an engine has added.
   *
   * @internal
   */
  public readonly _applyTo: (database: IConstruct, workload: StatefulWorkload) => void;

  /**
   * Whether the data are lost with each pod.
   *
   * @internal
   */
  public readonly _isEphemeral: boolean;

  /** @internal */
  public readonly _existingName?: string;

  private constructor(
    apply: (database: IConstruct, workload: StatefulWorkload) => void,
    facts: { isEphemeral?: boolean; existingName?: string } = {},
  ) {
    this._isEphemeral = facts.isEphemeral ?? false;
    this._existingName = facts.existingName;
    this._applyTo = apply;
  }
}
