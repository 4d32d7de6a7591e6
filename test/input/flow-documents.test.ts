/** Goal: a repository's manifests are read in flow style too, and its other files in that style are not. */
import { holdsObject } from '../../src/input/units/file-content';

test.each([
  ['---\n{\n  apiVersion: "apps/v1",\n  kind: "StatefulSet",\n}\n', true],
  ['# generated\r\n\r\n---\r\n{"apiVersion":"apps/v1","kind":"StatefulSet"}\r\n', true],
  ['---\n{ replicas: 3 }\n', false],
  ['---\n{{ include "kind: x" . }}\n', false],
])('whether %j has an object: %s', (text, isManifest) => expect(holdsObject(text)).toBe(isManifest));
