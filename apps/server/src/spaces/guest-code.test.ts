import { expect, test } from 'vitest';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { GuestCode } from './guest-code.ts';

test.each([true, false])(
  'with jailed: %s, the verdict holds while all workers restart',
  (jailed) => {
    let state = 'ready';
    const supervisor = { workers: () => [{ state, jailed }], spares: () => [] };
    const guestCode = new GuestCode({ supervisor } as unknown as Cluster, true);
    state = 'starting';
    expect(guestCode.refusal() === undefined).toBe(jailed);
  },
);
