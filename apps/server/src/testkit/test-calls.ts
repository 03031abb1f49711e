import { Calls, type Peers } from '@stormglass/control';
import type { MachineId } from '@stormglass/core';
import { nodeTimers, storedCodec } from '@stormglass/node';

/** The calls of a machine over these peers. */
export const testCalls = (self: MachineId, peers?: Pick<Peers, 'call' | 'notify' | 'serve'>) =>
  new Calls(() => self, peers, { timers: nodeTimers, codecOf: storedCodec, warn: () => undefined });
