import { Construct, IConstruct } from 'constructs';
import { refuseRemovedProperties } from './properties/removed';
import { completeProps } from './default-props';
import { followSource } from './follow-source';
import { createParts, DatabaseParts, PartsOptions } from './parts';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { watchChildren } from '../render/overrides';
import { refuse } from '../validation/refuse';
import { annotateProperties, Calls } from './properties/annotate';
import { warnOfMisspeltProperties } from './properties/names';

const STATES = new WeakMap<IConstruct, DatabaseState>();
const partsOf = (database: IConstruct): DatabaseParts | undefined => STATES.get(database)?.use();

/** The parts of a StatefulDatabase, which can be created anew until the program uses one. */
export class DatabaseState {
  private readonly options: PartsOptions;
  public readonly calls: Calls = new Map();
  public parts: DatabaseParts;
  /** Whether the program may hold or have changed one of the parts. */
  private isInUse = false;
  private readonly annotations: (() => void)[] = [];

  constructor(
    private readonly scope: Construct,
    id: string,
    private readonly props: StatefulDatabaseProps,
    certificateNames: string[],
  ) {
    refuseRemovedProperties(scope, props);
    warnOfMisspeltProperties(scope, props);
    this.options = { name: props.name ?? id.toLowerCase(), certificateNames };
    this.parts = createParts(scope, completeProps(scope, this.options.name, props), this.options);
    annotateProperties(this.parts.servers, props, this.calls);
    STATES.set(scope, this);
    followSource(this.parts, partsOf);
    watchChildren(scope, () => (this.isInUse = true));
  }

  public use(): DatabaseParts {
    this.isInUse = true;
    return this.parts;
  }

  /** For a call that only annotates the StatefulSet. It is no use of the parts, because new parts get it too. */
  public annotate(addAnnotation: () => void): void {
    const { isInUse } = this;
    addAnnotation();
    this.isInUse = isInUse;
    this.annotations.push(addAnnotation);
  }

  /** Engines read their properties only once, so the parts are created anew. */
  public turnOn(method: string, property: Partial<StatefulDatabaseProps>, written: string): void {
    if (this.isInUse) {
      refuse(
        this.scope,
        `${method} is called after another use of the database`,
        'it changes the servers, and what the program has added to them would be lost',
        `Call it directly after new StatefulDatabase, or write ${written} in the properties`,
      );
    }
    const { children, servers } = this.parts;
    for (const { node } of children) this.scope.node.tryRemoveChild(node.id);
    this.parts = createParts(this.scope, { ...servers.props, ...property }, this.options);
    this.parts.servers.trustBundle = servers.trustBundle;
    followSource(this.parts, partsOf);
    annotateProperties(this.parts.servers, this.props, this.calls);
    for (const addAnnotation of this.annotations) addAnnotation();
    // Creating the parts has looked at them.
    this.isInUse = false;
  }
}
