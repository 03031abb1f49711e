import type { EarlierClock } from '@stormglass/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import { pythonForTests } from '../../../../../tools/test/python.mjs';
import { LoneInstance } from '../../python/testkit/lone-instance.ts';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import { HostStage } from './testkit/describe-function-host-contract.ts';
import { NotedSources } from './testkit/noted-sources.ts';

const { python, withoutPython } = pythonForTests();
const UUID = /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/u;

type Call = (sources: NotedSources) => Promise<unknown>;

function inJavaScript(source: string): Call {
  const stage = new HostStage(createIsolateHost());
  onTestFinished(() => stage.host.close());
  const definition = defineFunction(source);
  return (repeatable) => stage.result(definition, { repeatable });
}

function inPython(source: string): Call {
  let current: NotedSources;
  const instance = new LoneInstance(python, source, { repeatable: () => current });
  onTestFinished(() => instance[Symbol.dispose]());
  return (sources) => {
    current = sources;
    return instance.result();
  };
}

const languages = {
  JavaScript: {
    open: inJavaScript,
    draws: `const early = [crypto.randomUUID(), Math.random(), Date.now()];
      export default () => [crypto.randomUUID(), crypto.randomUUID(), Math.random(), Math.random()]`,
    bytes: 'export default () => crypto.getRandomValues(new Uint32Array(4)).join()',
    times: `const early = Date.now();
      export default async (cloud) => {
        const first = Date.now();
        await cloud.put('k', 1);
        return [first, new Date().getTime(), new (class extends Date {})().getTime()];
      }`,
    loop: 'export default () => { const end = Date.now() + 3; while (Date.now() < end); return Date.now() }',
  },
  Python: {
    open: inPython,
    draws: `import random, time, uuid
early = [uuid.uuid4(), random.random(), time.time()]
def main():
    return [str(uuid.uuid4()), str(uuid.uuid4()), random.random(), random.random()]`,
    bytes: 'import secrets\ndef main():\n    return secrets.token_hex()',
    times: `import time
from datetime import datetime, timezone
early = time.time()
def main(cloud):
    first = round(time.time() * 1000)
    cloud.put("k", 1)
    return [first, round(datetime.now(timezone.utc).timestamp() * 1000), time.time_ns() // 10**6]`,
    loop: `import time
def main():
    end = time.time_ns() + 3 * 10**6
    while time.time_ns() < end:
        pass
    return time.time_ns() // 10**6`,
  },
};

for (const [name, { open, draws, bytes, times, loop }] of Object.entries(languages)) {
  describe.skipIf(name === 'Python' && withoutPython[0])(`in ${name}`, () => {
    const after = (readings: EarlierClock['readings'], staysBehind?: true) =>
      new NotedSources('k', { readings, staysBehind });

    test('a new instance and a warm one draw the same values under one key, and others under another', async () => {
      const call = open(draws);
      const sources = new NotedSources('a');
      const first = (await call(sources)) as unknown[];
      expect(first.slice(0, 2)).toEqual([expect.stringMatching(UUID), expect.stringMatching(UUID)]);
      expect(await call(new NotedSources('a'))).toEqual(first);
      const other = (await call(new NotedSources('b'))) as unknown[];
      expect(new Set([...first, ...other]).size).toBe(8);
      expect([sources.hasDrawn, sources.readings]).toEqual([true, []]);
    });

    test('random bytes are never repeated', async () => {
      const call = open(bytes);
      expect(await call(new NotedSources('a'))).not.toBe(await call(new NotedSources('a')));
    });

    test('a call gets the readings that an earlier one has reported', async () => {
      const call = open(times);
      const sources = new NotedSources('k');
      const first = await call(sources);
      expect(sources.readings.reduce((sum, [, count]) => sum + count, 0)).toBe(3);
      expect(await call(after(sources.readings))).toEqual(first);
    });

    test('after the earlier readings, the clock is the real one', async () => {
      const before = Date.now();
      const read = (await open(times)(after([[5_000, 2]]))) as number[];
      expect(read.slice(0, 2)).toEqual([5_000, 5_000]);
      expect(read[2]).toBeGreaterThanOrEqual(before);
    });

    test('a clock that stays behind still lets a loop end', async () => {
      expect(await open(loop)(after([[5_000, 1]], true))).toBe(5_003);
    });
  });
}

test('Date keeps its other behavior', async () => {
  const call = inJavaScript(`export default () => [
    new Date(0).toISOString(), new Date(2020, 1, 2).getDate(), Date.UTC(1970), Date.parse('1970-01-01'),
    new Date() instanceof Date, new Date().constructor === Date, Date.name, Date.length, typeof Date(),
    structuredClone(new Date()) instanceof Date, Number.isNaN(new Date(undefined).getTime()),
  ]`);
  expect(await call(new NotedSources('k'))).toEqual([
    ...['1970-01-01T00:00:00.000Z', 2, 0, 0],
    ...[true, true, 'Date', 7, 'string', true, true],
  ]);
});

test.skipIf(withoutPython[0])("Python's formats of the present time repeat too", async () => {
  const call = inPython(`import time
def main():
    texts = [time.strftime("%Y"), time.ctime()[-4:], time.asctime()[-4:], time.ctime(None)[-4:]]
    return [*texts, time.gmtime().tm_year, time.localtime().tm_year, time.strftime("%Y", time.gmtime(0))]`);
  const readings = [[Date.UTC(2001, 5), 6]] as const;
  expect(await call(new NotedSources('k', { readings }))).toEqual([
    ...['2001', '2001', '2001', '2001'],
    ...[2001, 2001, '1970'],
  ]);
});

test.skipIf(withoutPython[0])(
  'a Python module that seeds random keeps its own sequence',
  async () => {
    const call = inPython(
      'import random\nrandom.seed(42)\ndef main():\n    return random.randint(0, 99)',
    );
    expect([await call(new NotedSources('a')), await call(new NotedSources('a'))]).toEqual([
      81, 14,
    ]);
  },
);
