/** Reads the files of earlier releases that are compressed with gzip. */
import { readFileSync } from 'fs';
import { gunzipSync } from 'zlib';
import { parseAllDocuments } from 'yaml';

export const frozenText = (file: string): string => gunzipSync(readFileSync(file)).toString();

/** Parses YAML 1.1, which cdk8s writes. */
export const frozenObjects = (file: string): any[] =>
  parseAllDocuments(frozenText(file), { version: '1.1' }).map((document) => document.toJSON());
