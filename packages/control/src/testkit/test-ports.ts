import { deserialize, serialize } from 'node:v8';
import { TurnQueue } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';

/** Ports whose timers fire only when the test says so. */
export function makeTestPorts() {
  const waiting = new Set<() => void>();
  const warnings: string[] = [];
  const after = (_delayMs: number, wake: () => void) => {
    waiting.add(wake);
    return () => void waiting.delete(wake);
  };
  const codecOf: ControlPorts['codecOf'] = (parse) => ({
    encode: serialize,
    decode: (bytes) => parse(deserialize(bytes)),
  });
  const warn = (_error: unknown, message: string): void => void warnings.push(message);
  /** Fires all pending timers, and lets the work that waited for them run. */
  const endTimers = async (): Promise<void> => {
    const due = [...waiting];
    waiting.clear();
    for (const wake of due) wake();
    await new Promise(setImmediate);
  };
  const ports = { timers: { after }, turns: TurnQueue.of(globalThis), codecOf, warn };
  return { ports, endTimers, waiting, warnings };
}
