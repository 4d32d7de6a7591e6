/**
 * Reads fields as Go does: a missing field is the zero value of its type. Admission needs their names for its errors;
 * other code reads typed objects (manifest/api/typed.ts).
 */
import { isObject, type Json, type JsonObject } from '../manifest/json';

export type Fields = { [name: string]: Json };

const NOTHING: JsonObject = {};

export const fieldOf = (of: JsonObject, name: string): Json | undefined => of[name];

export function text(of: JsonObject, name: string): string {
  const value = of[name];
  return typeof value === 'string' ? value : '';
}

export function number(of: JsonObject, name: string): number {
  const value = of[name];
  return typeof value === 'number' ? value : 0;
}

/** A pointer to a number: undefined is nil. */
export function numberIf(of: JsonObject, name: string): number | undefined {
  const value = of[name];
  return typeof value === 'number' ? value : undefined;
}

export function textIf(of: JsonObject, name: string): string | undefined {
  const value = of[name];
  return typeof value === 'string' ? value : undefined;
}

export function flag(of: JsonObject, name: string): boolean {
  return of[name] === true;
}

export function objectIf(of: JsonObject, name: string): JsonObject | undefined {
  const value = of[name];
  return isObject(value) ? value : undefined;
}

export function object(of: JsonObject, name: string): JsonObject {
  return objectIf(of, name) ?? NOTHING;
}

export function list(of: JsonObject, name: string): readonly JsonObject[] {
  const value = of[name];
  return Array.isArray(value) ? value.map((item) => (isObject(item) ? item : NOTHING)) : [];
}

/**
 * Objects that were not decoded may have any type where a string belongs, and a map without a prototype has no
 * toString.
 */
const asText = (value: Json | undefined): string => (typeof value === 'object' ? JSON.stringify(value) : String(value));

export function texts(of: JsonObject, name: string): string[] {
  const value = of[name];
  return Array.isArray(value) ? value.map(asText) : [];
}

/** A map of strings, sorted by key: Go's order is random. */
export function pairs(of: JsonObject, name: string): readonly (readonly [string, string])[] {
  return Object.entries(object(of, name))
    .map(([key, value]) => [key, asText(value)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}
