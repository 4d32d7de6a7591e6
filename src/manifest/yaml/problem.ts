/** The reason why a document cannot be read. It is thrown inside this folder only, whose callers get Diagnostics. */
export interface YamlProblem {
  /** The last part of the rule's id: `manifest/<name>`. */
  readonly name: 'syntax' | 'limit' | 'alias' | 'tag' | 'key' | 'merge' | 'number';
  readonly message: string;
  readonly offset: number;
  readonly advice?: string;
}

const MARK = Symbol('YAML problem');

/** An error to throw. */
export function failure(problem: YamlProblem): Error {
  return Object.assign(new Error(problem.message), { [MARK]: problem });
}

/** Undefined for an error that was not made here. */
export function yamlProblemIn(error: unknown): YamlProblem | undefined {
  return (error as { [MARK]?: YamlProblem } | undefined)?.[MARK];
}
