/** The keys of all mappings of a document, to find repeated ones. */
export interface Keys {
  /** Prepares for a new document. Its mappings have other numbers than the mappings of earlier documents. */
  begin(): void;
  /** Returns false if the mapping already has the key, or another one with the same hash. */
  add(mapping: number, hash: number): boolean;
}

const SMALLEST = 1 << 12;

/** A hash table of pairs of numbers with open addressing: a Set for each mapping would take most of the time. */
export function keyTable(): Keys {
  let pairs = new Int32Array(2 * SMALLEST);
  let used = 0;

  const insert = (mapping: number, hash: number): boolean => {
    const mask = pairs.length / 2 - 1;
    for (let place = (Math.imul(mapping, 0x9e3779b1) ^ hash) & mask; ; place = (place + 1) & mask) {
      const found = pairs[2 * place];
      if (found === mapping && pairs[2 * place + 1] === hash) return false;
      if (found === 0) {
        pairs[2 * place] = mapping;
        pairs[2 * place + 1] = hash;
        return true;
      }
    }
  };

  const grow = (): void => {
    const old = pairs;
    pairs = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) if (old[at] !== 0) insert(old[at], old[at + 1]);
  };

  return {
    begin: () => {
      if (8 * used < pairs.length) return;
      pairs.fill(0);
      used = 0;
    },
    add: (mapping, hash) => {
      used += 1;
      if (4 * used > pairs.length) grow();
      return insert(mapping, hash);
    },
  };
}
