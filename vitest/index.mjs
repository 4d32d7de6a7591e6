// TypeScript compiles src to CommonJS, which cannot require() vitest, so this file is written by hand.
import { expect } from 'vitest';
import library from '../lib/library/index.js';

expect.extend(library.matchers);
expect.addSnapshotSerializer(library.timelineSerializer);

export const { guarantees, losses, overview, scriptSerializer, timeline } = library;
