import type { Result } from '@stormglass/core';
import type { CloudReply, CloudRequest, Outcome, Random } from '@stormglass/runtime';
import { describe, expect, test } from 'vitest';
import { analyzeFunction } from '../host/analyze-function.ts';
import { defineFunction, loadRule, PageFunctions } from './index.ts';
import { failRunningCall } from './page-functions.ts';

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.failure.detail);
  return result.value;
}

const random: Random = { next: () => 0.25, fork: () => random };
const returned = (value: unknown): Outcome => ({
  status: 'returned',
  value: JSON.stringify(value),
});

class Play {
  nowMs = 1_000;
  readonly functions = new PageFunctions();
  readonly host = this.functions.createHost({ clock: { wallMs: () => this.nowMs }, random });
  readonly requests: CloudRequest[] = [];
  readonly replies: ((reply: CloudReply) => void)[] = [];
  readonly logs: string[] = [];
  readonly outcomes = new Map<string, Outcome>();

  async start(source: string, id = 'a'): Promise<Outcome | undefined> {
    const definition = valueOf(defineFunction({ name: 'f', source, version: 1 }));
    this.host.start(
      { id, definition, arguments: [] },
      {
        request: (request, reply) => {
          this.requests.push(request);
          this.replies.push(reply);
        },
        log: (_level, text) => void this.logs.push(`${id} ${text}`),
        finished: (outcome) => void this.outcomes.set(id, outcome),
      },
    );
    await this.functions.untilQuiet();
    return this.outcomes.get(id);
  }

  async answerAll(answer: CloudReply): Promise<void> {
    for (const reply of this.replies.splice(0)) reply(answer);
    await this.functions.untilQuiet();
  }
}

describe('functions in a page', () => {
  test.each([
    'export default () => 7 // end',
    'export default (() => 7)',
    'export default function () { return 7 }\n[1].map(String)',
    'f.n = 7\nexport default async function f() { return f.n }',
    'export const n = 7\nconst f = () => n\nexport { f as default }',
    'const f = function () { return this ?? 7 }; export /* it */ default f',
    'export default async () => { for (let i = 0; i < 5000; i++) await i; return 7 }',
  ])('runs %j', async (source) => {
    expect(await new Play().start(source)).toEqual(returned(7));
  });

  test('a call ends only after the work that it has not awaited', async () => {
    const play = new Play();
    await play.start(
      'export default (cloud) => { cloud.get("a").then(() => cloud.put("b", 1)); return 7 }',
    );
    await play.answerAll({ status: 'values', values: ['1'] });
    expect(play.outcomes.size).toBe(0);
    await play.answerAll({ status: 'done' });
    expect([play.requests.at(-1)?.type, play.outcomes.get('a')]).toEqual(['put', returned(7)]);
  });

  test('Promise.all asks for its keys together, and bytes make the round trip', async () => {
    const play = new Play();
    await play.start(
      'export default async (cloud) => (await Promise.all([cloud.get("a"), cloud.get("b")]))[1].reverse()',
    );
    expect(play.requests).toEqual([
      { type: 'get', keys: ['a'] },
      { type: 'get', keys: ['b'], isWithPrevious: true },
    ]);
    await play.answerAll({ status: 'values', values: ['{"$bytes":"AQI="}'] });
    expect(play.outcomes.get('a')).toEqual(returned({ $bytes: 'AgE=' }));
  });

  test('module state and globals last for one play', async () => {
    const source = 'let n = 0; globalThis.m ??= 0; export default () => [++n, ++m]';
    const play = new Play();
    await play.start(source);
    expect(await play.start(source)).toEqual(returned([2, 2]));
    expect(await new Play().start(source)).toEqual(returned([1, 1]));
  });

  test('time and randomness come from the simulation', async () => {
    const outcome = await new Play().start(`export default async () => [
      Date.now(), +new Date(), +new Date(5), globalThis.Math.random(), performance.now(),
      crypto.randomUUID(), new Uint8Array(await crypto.subtle.digest('SHA-256', new Uint8Array()))[0]]`);
    expect(outcome).toEqual(
      returned([1_000, 1_000, 5, 0.25, 0, '44444444-4444-4444-9444-444444444444', 0xe3]),
    );
  });

  test('interleaved calls keep their own timers and console', async () => {
    const source = `export default async () => {
      console.time(); await new Promise((wake) => setTimeout(wake, 50)); console.timeEnd() }`;
    const play = new Play();
    await play.start(source, 'a');
    play.nowMs += 10;
    await play.start(source, 'b');
    play.nowMs += 50;
    await play.answerAll({ status: 'done' });
    expect(play.logs).toEqual(['a default: 60 ms', 'b default: 50 ms']);
  });

  test('a timer that the module sets runs in the first call', async () => {
    const play = new Play();
    await play.start(`const ready = new Promise((wake) => setTimeout(wake, 10))
      export default async () => { await ready; return 1 }`);
    play.nowMs += 10;
    await play.answerAll({ status: 'done' });
    expect(play.outcomes.get('a')).toEqual(returned(1));
  });

  test('an instance whose call failed while it was suspended is not reused', async () => {
    const source =
      'let n = 0; export default async (cloud) => { cloud.log(++n); await cloud.flush() }';
    const play = new Play();
    const started = play.start(source, 'a');
    failRunningCall(new Error('unhandled'));
    expect(await started).toMatchObject({ status: 'failed' });
    await play.start(source, 'b');
    expect(play.logs).toEqual(['a 1', 'b 1']);
  });

  test('a function changes only its own console', async () => {
    const play = new Play();
    await play.start(`const { log } = console; console.log = (text) => log('wrapped', text)
      export default () => console.log('x')`);
    const other = new Play();
    await other.start('export default () => console.log("x")');
    expect([...play.logs, ...other.logs]).toEqual(['a wrapped x', 'a x']);
  });

  test('an error keeps its line and column', async () => {
    expect(await new Play().start('export default () => { throw new Error("no") }')).toMatchObject({
      failure: { detail: 'The function f threw Error: no.', error: { line: 1, column: 30 } },
    });
  });

  test('a cancelled call is silent', async () => {
    const play = new Play();
    await play.start('export default async (cloud) => { await cloud.flush(); cloud.log("late") }');
    play.host.cancel('a');
    await play.answerAll({ status: 'done' });
    expect([...play.logs, ...play.outcomes]).toEqual([]);
  });

  test.each([
    'export default <T,>(a: T, b?: number, cloud?: any): {\n a: T } => ({ a: a! as T })',
    'import type { A } from "a"\nexport interface B { a: A }\nexport type C = 1\nexport default (a: C = 1) => a',
    'abstract class A<T> implements B { private readonly n?: number = 1; declare m: T; abstract f(): void }\n' +
      'function f(a: 1): void\nfunction f(a) { return new Map<1, 2>() satisfies object }\nexport default f',
  ])('erases types as the server does: %j', (source) => {
    const input = { name: 'f', source, language: 'typescript', version: 1 } as const;
    const [page, server] = [defineFunction(input), analyzeFunction(input)]
      .map(valueOf)
      .map(({ parameters, javascript }) => [parameters, javascript.replaceAll(/[\s;]/gu, '')]);
    expect(page).toEqual(server);
  });
});

test('a rule keeps no state, and its errors have a place', () => {
  const rule = valueOf(loadRule('let n = 0\nexport default ({ read }) => read.dan + ++n'));
  expect([1, 1].map((dan) => valueOf(rule({ read: { dan } })))).toEqual([2, 2]);
  expect(rule({})).toMatchObject({ failure: { error: { name: 'TypeError', line: 2 } } });
  expect(loadRule('export default (')).toMatchObject({ failure: { type: 'syntax-error' } });
});
