/**
 * Evaluates policies and bindings for one request, as the API server does (policy/validating/dispatcher.go), with an
 * interpreter of CEL. Unlike the API server, it throws if an expression fails. policies.suite.ts runs the real one.
 */
import { buildSync } from 'esbuild';
import { selects } from '../../src/manifest/selector';

/** The package is an ES module, which jest does not load. */
function loadCel(): any {
  const [{ text }] = buildSync({
    stdin: { contents: "export * from '@marcbachmann/cel-js'", resolveDir: __dirname },
    bundle: true,
    format: 'cjs',
    write: false,
  }).outputFiles;
  const loaded = { exports: {} };
  new Function('module', text)(loaded);
  return loaded.exports;
}
const { Environment } = loadCel();

class Quantity {
  constructor(public readonly value: bigint) {}
}

/** From Kubernetes 1.38 on, a quantity keeps 29 significant digits, and is rounded up (quantity.go:decFromDigits). */
function quantityOf(digits: string, minor: number): Quantity {
  const unit = 10n ** BigInt(minor >= 38 ? Math.max(0, digits.length - 29) : 0);
  return new Quantity(((BigInt(digits) + unit - 1n) / unit) * unit);
}

/** CEL's integers are bigints. */
const celValue = (value: unknown): any =>
  JSON.parse(JSON.stringify(value ?? null), (_, each) => (typeof each === 'number' ? BigInt(each) : each));

export interface Request {
  readonly operation: 'DELETE' | 'UPDATE';
  readonly resource: string;
  readonly oldObject: any;
  readonly object?: any;
  /** @default admin */
  readonly username?: string;
  readonly options?: object;
}

export interface Answer {
  readonly refusals: readonly string[];
  readonly warnings: readonly string[];
}

export class Admission {
  private readonly programs = new Map<string, (context: object) => any>();
  private readonly environment: any;

  /** @param objects manifests, of which only the policies and bindings count */
  constructor(
    private readonly objects: readonly any[],
    minor: number,
  ) {
    this.environment = new Environment({ unlistedVariablesAreDyn: true, enableOptionalTypes: true })
      .registerType('Quantity', Quantity)
      .registerFunction('quantity(string): Quantity', (digits: string) => quantityOf(digits, minor))
      .registerFunction('Quantity.compareTo(Quantity): int', (a: Quantity, b: Quantity) =>
        BigInt(Math.sign(Number(a.value - b.value))),
      );
  }

  /** @param cache the objects of the request's namespace, as the API server's cache has them */
  public answer(request: Request, cache: readonly any[]): Answer {
    const answer = { refusals: [] as string[], warnings: [] as string[] };
    for (const { spec: binding } of this.objects.filter(({ kind }) => kind === 'ValidatingAdmissionPolicyBinding')) {
      const { spec: policy } = this.objects.find(
        ({ kind, metadata }) => kind === 'ValidatingAdmissionPolicy' && metadata.name === binding.policyName,
      );
      if (!matches(policy.matchConstraints, request) || !matches(binding.matchResources ?? {}, request)) continue;
      const { name, selector, parameterNotFoundAction } = binding.paramRef;
      const found = cache.filter(
        ({ kind, metadata }) =>
          kind === policy.paramKind.kind && (name ? metadata.name === name : selects(selector, metadata.labels ?? {})),
      );
      if (found.length === 0 && parameterNotFoundAction === 'Deny' && policy.failurePolicy === 'Fail')
        answer.refusals.push('no params found');
      const messages = found.flatMap((params) => this.failures(policy, request, params));
      answer[binding.validationActions.includes('Deny') ? 'refusals' : 'warnings'].push(...messages);
    }
    return answer;
  }

  private failures(policy: any, request: Request, params: object): string[] {
    const { operation, resource, username = 'admin', options = {}, object, oldObject } = request;
    const context = celValue({
      request: { operation, options, resource: { resource: resource.split('/')[0] }, userInfo: { username } },
      object: object ?? null,
      oldObject,
      params,
      variables: {},
    });
    // The API server evaluates a variable when it is read.
    for (const { name, expression } of policy.variables ?? [])
      Object.defineProperty(context.variables, name, {
        enumerable: true,
        get: () => this.evaluate(expression, context),
      });
    if (!(policy.matchConditions ?? []).every(({ expression }: any) => this.evaluate(expression, context))) return [];
    return policy.validations
      .filter(({ expression }: any) => !this.evaluate(expression, context))
      .map(({ messageExpression }: any) => this.evaluate(messageExpression, context));
  }

  private evaluate(expression: string, context: object): any {
    if (!this.programs.has(expression)) this.programs.set(expression, this.environment.parse(expression));
    return this.programs.get(expression)!(context);
  }
}

function matches({ objectSelector = {}, namespaceSelector = {}, resourceRules }: any, request: Request): boolean {
  const { operation, resource, object, oldObject } = request;
  const { name, namespace = name } = oldObject.metadata;
  const isCovered = (rule: any): boolean =>
    rule.operations.includes(operation) &&
    rule.resources.includes(resource) &&
    (rule.resourceNames ?? [name]).includes(name);
  return (
    selects(namespaceSelector, { 'kubernetes.io/metadata.name': namespace }) &&
    [object, oldObject].some((each) => each && selects(objectSelector, each.metadata.labels ?? {})) &&
    (resourceRules === undefined || resourceRules.some(isCovered))
  );
}
