/**
 * Draws messages for runs with a name, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  CHAT_FUNCTIONS,
  CHAT_NAME,
  CHAT_WAIT,
  chatKeyOf,
  type ChatLog,
  type ChatStep,
} from '../schedule/chat-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { put, start, work } from '../world/script.ts';

const logOf = (value: unknown): ChatLog => JSON.parse(JSON.stringify(value));

export const chatFunctions: readonly ScenarioFunction[] = [
  {
    name: CHAT_FUNCTIONS.keep,
    parameters: ['chatLog'],
    *script(chatLog) {
      const log = logOf(chatLog);
      if (!log.isOpen) yield* put(chatKeyOf(log.chat, log.turn), log);
      return log;
    },
  },
  {
    name: CHAT_FUNCTIONS.hear,
    parameters: ['log', 'message', 'failsAt'],
    *script(before, message, failsAt) {
      yield* work(40);
      const log = logOf(before);
      if (typeof message !== 'number') return { ...log, isOpen: false };
      if (message === failsAt) throw new Error('Planned.');
      return { ...log, heard: [...log.heard, message] };
    },
  },
  {
    name: CHAT_FUNCTIONS.send,
    parameters: ['chat', 'values', 'message'],
    *script(chat, values, message) {
      const run = { dag: String(chat), name: String(CHAT_NAME) };
      if (isRecord(values)) yield* start(run.dag, values);
      if (message !== null)
        yield { type: 'resume', run, node: CHAT_WAIT, value: JSON.stringify(message) };
    },
  },
];

export function drawChat(random: Random, name: string, level: ConsistencyLevel): ChatStep {
  const first = drawOne(random, [0, 0, 1]);
  const second = drawChance(random, 0.25) ? drawOne(random, [2, 4]) : undefined;
  const turns = Array.from({ length: 6 }, (_, turn) => {
    const starts = turn === first || turn === second;
    const by = drawOne(random, ['function', 'function', 'request'] as const);
    // The last may find that the run has ended.
    const afterMs = drawOne(random, turn === 5 ? [20, 4_000] : [20, 20, 20, 200]);
    return { afterMs, by, starts, sends: !starts || drawChance(random, 0.6) };
  });
  return {
    ...{ do: 'chat', name, level, turns },
    timeoutMs: drawOne(random, [3_000, 12_000]),
    failsAt: drawChance(random, 0.3) ? drawOne(random, [2, 3]) : undefined,
    movesAfter: drawChance(random, 0.5) ? drawOne(random, [2, 3]) : undefined,
  };
}
