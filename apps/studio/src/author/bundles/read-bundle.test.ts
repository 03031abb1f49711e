import { expect, test } from 'vitest';
import { readBundle } from './read-bundle.ts';

test.each(['key,value\na,1', '{"key":"a"}\n{"key":"b"}'])(
  'the refusal of %j says where keys go',
  async (text) => {
    expect(await readBundle(text)).toEqual({
      ok: false,
      reason: expect.stringContaining('Only a bundle can be imported'),
    });
  },
);
