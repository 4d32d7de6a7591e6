/** Finds objects in the whole app. All databases share one index, so that synthesis takes linear time. */
import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { renderedWithoutEdits } from './phases';
import { mayHavePods } from './workloads';

/** A workload or custom resource as its author wrote it. */
export interface RenderedWorkload {
  readonly object: ApiObject;
  readonly json: any;
}

interface Tree {
  readonly workloads: ApiObject[];
  readonly byName: Map<string, ApiObject[]>;
}

const INDEXES = new WeakMap<IConstruct, AppIndex>();

/**
 * cdk8s validates the whole app before it renders each chart, and has no other hook. The tree is read again after each
 * validation. Rendering costs far more, so its results are kept until a database is synthesized a second time.
 */
export class AppIndex {
  public static of({ node: { root } }: IConstruct): AppIndex {
    if (!INDEXES.has(root)) INDEXES.set(root, new AppIndex(root));
    return INDEXES.get(root)!;
  }

  private validations = 0;
  private currentTree?: Tree;
  /** The tree whose workloads are all in `byString`. */
  private renderedTree?: Tree;
  private readonly rendered = new Set<ApiObject>();
  private readonly byString = new Map<string, RenderedWorkload[]>();
  /** For each database, the number of validations when it was synthesized. */
  private readonly synthesized = new Map<IConstruct, number>();

  private constructor(private readonly root: IConstruct) {
    root.node.addValidation({
      validate: () => {
        this.validations++;
        this.currentTree = undefined;
        return [];
      },
    });
  }

  /** Notes that a database is being rendered. Between two syntheses, the program may have changed any workload. */
  public noteSynthesis(database: IConstruct): void {
    const last = this.synthesized.get(database) ?? this.validations;
    if (last !== this.validations) {
      this.synthesized.clear();
      this.rendered.clear();
      this.byString.clear();
      this.renderedTree = undefined;
    }
    this.synthesized.set(database, this.validations);
  }

  public objectsNamed(name: string): readonly ApiObject[] {
    return this.tree().byName.get(name) ?? [];
  }

  /** The workloads and custom resources in which some field has exactly this value. */
  public workloadsWith(value: string): readonly RenderedWorkload[] {
    const tree = this.tree();
    if (this.renderedTree !== tree) {
      this.renderedTree = tree;
      for (const object of tree.workloads) if (!this.rendered.has(object)) this.render(object);
    }
    return this.byString.get(value) ?? [];
  }

  private tree(): Tree {
    this.currentTree ??= readTree(this.root);
    return this.currentTree;
  }

  private render(object: ApiObject): void {
    let json;
    try {
      json = renderedWithoutEdits(object);
    } catch {
      // cdk8s reports the error when it renders this object, unless a validation has a better message before.
      return;
    }
    this.rendered.add(object);
    const workload = { object, json };
    for (const value of new Set(stringsIn(json))) append(this.byString, value, workload);
  }
}

function readTree(root: IConstruct): Tree {
  const tree: Tree = { workloads: [], byName: new Map() };
  for (const construct of root.node.findAll()) {
    if (ApiObject.isApiObject(construct)) {
      append(tree.byName, construct.name, construct);
      if (mayHavePods(construct)) tree.workloads.push(construct);
    }
  }
  return tree;
}

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}
