import { clockOf, NO_DEPENDENCIES } from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { WriteAdmission } from './write-admission.ts';

test.each(['element', 'élément', '元素😀'])(
  'a prepared large set of "%s" reserves a little more than its size, without being encoded',
  (word) => {
    const elements = new Set(Array.from({ length: 30_000 }, (_, n) => `"${word}${n}"`));
    const clock = clockOf([['w', 1]]);
    const set = { kind: 'set', epoch: 0, clock, dependencies: NO_DEPENDENCIES, elements } as const;
    const reserve = vi.fn<(bytes: number) => undefined>();
    const codec = { encode: vi.fn<() => never>(), decode: vi.fn<() => never>() };
    const admission = new WriteAdmission({
      clock: { nowUs: () => 0, wallMs: () => 0 },
      store: { ...memoryStore(), reserve },
      codec,
      heldOf: () => undefined,
      damageOf: () => undefined,
      keyBytesMax: undefined,
    });
    admission.promise({ commit: 'c', offers: [{ key: 'k', kind: 'set', capsule: set }] });
    // MessagePack puts one byte before each short string.
    const recordBytes = new TextEncoder().encode([...elements].join(' ')).length;
    const share = reserve.mock.calls[0]![0] / recordBytes;
    expect(share).toBeGreaterThan(1);
    expect(share).toBeLessThan(1.2);
    expect(codec.encode).not.toHaveBeenCalled();
  },
);
