import { sequenceLength } from '../../src/manifest/text';

// Goal: sequenceLength agrees with TextDecoder. Method: all sequences of the bytes at the ends of the ranges.
test('characters in UTF-8 are as long as they are to a decoder', () => {
  const firsts = [
    0x00, 0x7f, 0x80, 0xbf, 0xc1, 0xc2, 0xdf, 0xe0, 0xe1, 0xec, 0xed, 0xee, 0xef, 0xf0, 0xf1, 0xf3, 0xf4, 0xf5,
  ];
  const seconds = [0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0];
  const [others, decoder, encoder] = [
    [0x7f, 0x80, 0xbf, 0xc0],
    new TextDecoder('utf-8', { ignoreBOM: true }),
    new TextEncoder(),
  ];
  const pairs = firsts.flatMap((first) => seconds.map((second) => [first, second]));
  const sequences = pairs.flatMap((pair) =>
    others.flatMap((third) => others.map((fourth) => Uint8Array.of(...pair, third, fourth))),
  );
  const isWrong = (bytes: Uint8Array) => {
    const [character] = decoder.decode(bytes);
    return sequenceLength(bytes, 0) !== (character === '\ufffd' ? 0 : encoder.encode(character).length);
  };
  expect(sequences.filter(isWrong)).toEqual([]);
});
