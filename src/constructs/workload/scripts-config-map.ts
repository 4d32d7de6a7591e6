import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { mountScripts, ScriptTexts } from '../scripts/mount-scripts';
import { putWorkloadLast, showScriptsLast } from '../scripts/order';
import { editRendered } from '../render/phases';
import { Metadata } from '../render/plain-object';
import { requirePod } from '../render/workloads';
import { requireFreeNames } from './taken-names';

export const scriptsName = (owner: string): string => `${owner}-scripts`;

/**
 * The ConfigMap with the scripts of commands, probes and hooks. Pods mount them after their JSON patches, which may
 * replace a list of mounts.
 */
export class ScriptsConfigMap extends Construct {
  private readonly object: ApiObject;
  private readonly workloads: ApiObject[] = [];
  private readonly texts: ScriptTexts = new Map();

  /** @param owner the metadata of the objects whose name it takes */
  constructor(scope: Construct, owner: Metadata) {
    super(scope, 'Scripts');
    const metadata = { ...owner, name: scriptsName(owner.name) };
    this.object = new ApiObject(this, 'Resource', { apiVersion: 'v1', kind: 'ConfigMap', metadata });
    editRendered(this.object, 'complete', (json) => (json.data = this.collect()));
    showScriptsLast(this.object);
    requireFreeNames(this);
  }

  /** For a Job, call it before `nameJob`. */
  public add(workload: ApiObject): void {
    this.workloads.push(workload);
    editRendered(workload, 'seal', (json) => mountScripts(requirePod(workload, json), this.object.name, this.texts));
    if (!workload.kind.endsWith('Job')) putWorkloadLast(workload);
  }

  private collect(): { [key: string]: string } {
    for (const workload of this.workloads) workload.toJson();
    const keys = [...this.texts.keys()].sort();
    return Object.fromEntries(keys.map((key) => [key, this.texts.get(key)!]));
  }
}
