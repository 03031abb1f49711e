import { EXPIRY_WRITER, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { stateDuring } from './past-values.ts';

const timestampOf = (ms: number): number => ms * 4_096;

test.for([
  [1_500, { values: [] }],
  [3_000, undefined],
] as const)(
  'a value that the history lacks and that was swept at %i gives %j',
  async ([sweptMs, state]) => {
    const tombstone = registerOf({
      ...{ writer: EXPIRY_WRITER, counter: timestampOf(sweptMs), timestamp: timestampOf(1_000) },
      ...{ context: new Map(), dependencies: NO_DEPENDENCIES, value: null },
    });
    const services = {
      cluster: { gateway: { get: async () => tombstone }, whenLogged: async () => undefined },
      history: { reader: () => ({ mergesAround: async () => ({}) }) },
    };
    expect(await stateDuring(services as never, 'k', 2_000, 2_010, 'run')).toEqual(state);
  },
);
