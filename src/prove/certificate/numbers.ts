/**
 * Integers in variable length (LEB128): seven bits a byte, the lowest first; the eighth bit means that more follow.
 * Small differences take one byte.
 */
export interface Numbers {
  /** @param value is written as an unsigned 32-bit integer */
  readonly write: (value: number) => void;
  readonly bytes: () => Uint8Array;
}

export function numbers(): Numbers {
  let room = new Uint8Array(1 << 10);
  let length = 0;
  return {
    write: (value) => {
      if (length + 5 > room.length) {
        const larger = new Uint8Array(2 * room.length);
        larger.set(room);
        room = larger;
      }
      let left = value >>> 0;
      for (; left > 0x7f; left >>>= 7) room[length++] = (left & 0x7f) | 0x80;
      room[length++] = left;
    },
    bytes: () => room.slice(0, length),
  };
}
