/**
 * Draws the runs of a bank, and has their functions. They all read their keys in one order, since two runs
 * that cannot restart may otherwise deadlock.
 */
import type { Random } from '@stormglass/runtime';
import {
  BANK_FUNCTIONS,
  bankKeyOf,
  type BankRun,
  type BankStep,
  lateNameOf,
  READING_MANNERS,
  type Statement,
  WRITING_MANNERS,
} from '../schedule/bank-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { book } from '../world/carrier.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import type { EventQueue } from '../world/event-queue.ts';
import {
  callId,
  commit,
  dateMs,
  flush,
  get,
  getShared,
  inWorld,
  put,
  type ScriptRun,
  send,
  stream,
  work,
} from '../world/script.ts';

/** The pauses of a run that waits for the key `closed`. It gives up after the last. */
const PAUSES_MS = [10, 20, 40, 80, 160, 320, 640, 1_280, 1_280];
const PARAMETERS = ['name', 'bank', 'manner', 'workMs'];

/** By simulated world: the sender of each message. */
const senders = new WeakMap<EventQueue, readonly string[]>();

const namesIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.map(String) : [];

function* readAccounts(bank: string, workMs: number, read = get): ScriptRun<Statement> {
  const debits = namesIn(yield* read(bankKeyOf(bank, 'debits')));
  yield* work(workMs);
  return { accounts: [debits, namesIn(yield* read(bankKeyOf(bank, 'credits')))] };
}

function* transfer(name: string, bank: string, workMs: number): ScriptRun<Statement> {
  const accounts = (yield* readAccounts(bank, workMs)).accounts.map((names) => names.concat(name));
  yield* put(bankKeyOf(bank, 'debits'), accounts[0]);
  yield* put(bankKeyOf(bank, 'credits'), accounts[1]);
  return { accounts };
}

function* isClosed(bank: string): ScriptRun<boolean> {
  return (yield* get(bankKeyOf(bank, 'closed'))) === true;
}

function* poll(bank: string): ScriptRun<boolean> {
  for (const delayMs of PAUSES_MS) {
    if (yield* isClosed(bank)) return true;
    yield { type: 'sleep', delayMs };
  }
  return yield* isClosed(bank);
}

function* streamStatements(read: () => ScriptRun<Statement>, pausesMs: number[]): ScriptRun<void> {
  yield { type: 'chunk', chunk: { kind: 'open' } };
  for (const delayMs of pausesMs) {
    const statement = yield* read();
    yield { type: 'chunk', chunk: { kind: 'event', value: JSON.stringify(statement) } };
    if (statement.isClosed === true) break;
    yield { type: 'sleep', delayMs };
  }
  yield { type: 'chunk', chunk: { kind: 'drain' } };
}

/** Returns how many messages the run has sent by now. */
function* sendToItself(name: string): ScriptRun<number> {
  yield* send(yield* callId(), name);
  return yield* inWorld((world) => {
    const all = [...(senders.get(world) ?? []), name];
    senders.set(world, all);
    return all.filter((sender) => sender === name).length;
  });
}

const reader: ScenarioFunction = {
  name: BANK_FUNCTIONS.reader,
  parameters: PARAMETERS,
  *script(name, step, manner, time) {
    const [bank, workMs] = [String(step), Number(time)];
    switch (manner) {
      case 'pays and cannot write':
      case 'pays under shared locks': {
        const read = manner === 'pays under shared locks' ? getShared : get;
        const statement = yield* readAccounts(bank, workMs, read);
        yield* book(String(name));
        yield* work(workMs);
        return statement;
      }
      case 'polls':
      case 'polls after a commit': {
        if (manner === 'polls after a commit') yield* commit();
        const hasClosed = yield* poll(bank);
        return { ...(yield* readAccounts(bank, workMs)), isClosed: hasClosed };
      }
      case 'streams both accounts':
        return yield* streamStatements(function* () {
          return { isClosed: yield* isClosed(bank), ...(yield* readAccounts(bank, workMs)) };
        }, PAUSES_MS);
      case 'streams one account':
        return yield* streamStatements(
          function* () {
            return { accounts: [namesIn(yield* get(bankKeyOf(bank, 'credits')))] };
          },
          PAUSES_MS.slice(0, 5),
        );
      default:
        return yield* readAccounts(bank, workMs);
    }
  },
};

const payer: ScenarioFunction = { ...reader, name: BANK_FUNCTIONS.payer, writtenPrefixes: [] };

const writer: ScenarioFunction = {
  name: BANK_FUNCTIONS.writer,
  parameters: PARAMETERS,
  source: 'cloud.put(',
  *script(run, step, manner, time) {
    const [name, bank, workMs] = [String(run), String(step), Number(time)];
    const messages = manner === 'sends first' ? yield* sendToItself(name) : undefined;
    if (manner === 'pays first') yield* book(name);
    if (manner === 'pays with a timestamp') yield* book(name, String(yield* dateMs()));
    if (manner === 'streams first') yield* stream([yield* readAccounts(bank, workMs)], 0);
    const statement = { ...(yield* transfer(name, bank, workMs)), messages };
    if (manner === 'flushes') yield* flush();
    if (manner !== 'responds early') return statement;
    yield { type: 'chunk', chunk: { kind: 'response', response: JSON.stringify(statement) } };
    return yield* transfer(lateNameOf(name), bank, workMs);
  },
};

export const bankFunctions = [reader, payer, writer];

export function drawBank(random: Random, name: string): BankStep {
  // With only some manners in a step, each meets its own kind.
  const manners = [...READING_MANNERS, ...WRITING_MANNERS].filter(() => drawChance(random, 0.5));
  const runs = Array.from({ length: 8 }, (): BankRun => ({
    manner: drawOne(random, ['transfers' as const, ...manners]),
    afterMs: drawInteger(random, { min: 0, max: drawOne(random, [0, 30, 150]) }),
    workMs: drawOne(random, [1, 10, 60]),
  }));
  return { do: 'bank', name, closesAfterMs: drawOne(random, [50, 300]), runs };
}
