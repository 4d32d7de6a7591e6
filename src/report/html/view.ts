/** The content of a page. All words are made here: the code in the browser (web/page) only lays them out. */

export type Tone = 'good' | 'bad' | 'doubtful' | 'plain';

export interface View {
  /** Such as `What these StatefulSets guarantee`. */
  readonly title: string;
  readonly tone: Tone;
  /** The result in one sentence. */
  readonly result: string;
  /** Notes about the whole run. */
  readonly remarks: readonly string[];
  /** Only for `prove`. */
  readonly overview?: readonly OverviewRow[];
  readonly sections: readonly Section[];
}

export interface OverviewRow {
  /** The id of its section. */
  readonly section: string;
  readonly title: string;
  /** The environments with this answer, or nothing. */
  readonly units: string;
  readonly tone: Tone;
  readonly status: string;
  readonly what: string;
  readonly stated: readonly MarkedLine[];
  readonly losses: readonly string[];
}

export interface MarkedLine {
  readonly tone: Tone;
  readonly mark: string;
  /** The mark in words. */
  readonly meaning: string;
  readonly text: string;
}

/** The cards of one StatefulSet, or those that concern all of them. */
export interface Section {
  /** The target of the link in the overview. */
  readonly id?: string;
  readonly title: string;
  readonly tone: Tone;
  /** Such as `FAILED` or `ROLLS`. */
  readonly status?: string;
  readonly what: string;
  readonly place?: string;
  readonly guarantees?: GuaranteesView;
  readonly cards: readonly Card[];
  readonly table?: TableView;
  readonly remarks: readonly string[];
}

/** The list of guarantees of a set that passes. */
export interface GuaranteesView {
  readonly lines: readonly (MarkedLine & { readonly topic: string })[];
  readonly notes: readonly string[];
}

/** Sentences in columns. The first cell of a row is its title. */
export interface TableView {
  readonly heading: readonly string[];
  readonly rows: readonly { readonly tone: Tone; readonly cells: readonly string[] }[];
  readonly legend: string;
}

/** A finding or a change, with the runs that show it. */
export interface Card {
  /** The target of links to this card. */
  readonly id: string;
  readonly tone: Tone;
  readonly title: string;
  readonly rows: readonly CardRow[];
  /** One run, or two to compare side by side. */
  readonly runs: readonly RunView[];
  /** Rows below the runs, for readers who look something up. */
  readonly more: readonly CardRow[];
  /** Whether the runs are hidden until the reader opens them. */
  readonly isFolded?: true;
}

export interface CardRow {
  readonly label: string;
  readonly lines: readonly string[];
  /** Whether the lines are commands or source, whose spaces count. */
  readonly isCode?: true;
}

/** A run, moment by moment. */
export interface RunView {
  readonly title: string;
  readonly lanes: readonly Lane[];
  /** The start, and the state after each step. */
  readonly moments: readonly Moment[];
  /** The first step that differs from the run beside it. */
  readonly differsFrom?: number;
}

export interface Lane {
  readonly group: 'pods' | 'claims' | 'nodes';
  readonly name: string;
}

export interface Moment {
  /** The component or user that takes the step. Absent at the start. */
  readonly actor?: string;
  readonly words: string;
  /** Why the step matters. */
  readonly note?: string;
  readonly changes: readonly string[];
  /** One for each lane. */
  readonly states: readonly LaneState[];
  readonly screens: readonly Screen[];
  /** Steps that could have come next instead. */
  readonly otherWays: readonly string[];
}

/** The state of one object at a moment. */
export interface LaneState {
  readonly look: 'none' | 'waiting' | 'half' | 'good' | 'leaving' | 'bad';
  readonly word: string;
}

/** A command and its output at a moment. */
export interface Screen {
  readonly command: string;
  /** If there is more than one column, the first row is the heading. */
  readonly rows: readonly (readonly string[])[];
}
