/** Remembers where a program creates a construct, so that findings can name that line. */
import { appendFileSync } from 'fs';
import { resolve } from 'path';
import { ApiObject, App } from 'cdk8s';
import { IConstruct } from 'constructs';
import { CALL_STACK, Creation, CREATIONS_FILE, stackOf } from '../../manifest/creations';

/** The constructs whose creation the checker has asked for. */
const recorded: IConstruct[] = [];

/**
 * V8 formats the stack only when it is read, so a program that runs no check pays almost nothing.
 *
 * @param called the constructor or method that the program has called
 */
export function rememberCreation(construct: IConstruct, called: Function): void {
  // The outer construct speaks for the constructs that it creates.
  if (construct.node.scopes.some((scope) => CALL_STACK in scope)) return;
  const holder = {};
  Error.captureStackTrace(holder, called);
  Object.defineProperty(construct, CALL_STACK, { value: holder });
  const file = process.env[CREATIONS_FILE];
  if (!file) return;
  // A construct gets further objects until its app is synthesized.
  if (recorded.push(construct) === 1) process.once('exit', () => write(file));
}

function write(file: string): void {
  try {
    appendFileSync(file, recorded.map((construct) => `${JSON.stringify(creationOf(construct))}\n`).join(''));
  } catch {
    // The findings then name the manifests. That is no reason to fail the synthesis.
  }
}

const creationOf = (construct: IConstruct): Creation => ({
  path: construct.node.path,
  stack: stackOf(construct),
  outdir: resolve((construct.node.root as App).outdir ?? '.'),
  objects: construct.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .map(({ kind, name, metadata }) => ({ kind, name, namespace: metadata.namespace })),
});
