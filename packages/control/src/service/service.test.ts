import { expect, test } from 'vitest';
import { type Service, ServiceList } from './service.ts';

function makeServices() {
  const steps: string[] = [];
  const failing = new Set<string>();
  const named = (name: string): Service => ({
    start: async (signal) => {
      if (failing.delete(name)) throw new Error(name);
      signal.addEventListener('abort', () => steps.push(`end ${name}`));
      steps.push(`start ${name}`);
    },
    stop: async () => steps.push(`stop ${name}`),
  });
  const list = new ServiceList([named('a'), new ServiceList([named('b'), named('c')])]);
  return { list, steps, failing };
}

test('services start in order and stop in reverse, once, even if the stop comes during the start', async () => {
  const { list, steps } = makeServices();
  await Promise.all([list.start(), list.stop(), list.stop(), list.start()]);
  expect(steps.join(', ')).toBe(
    'start a, start b, start c, stop c, end c, stop b, end b, stop a, end a',
  );
});

test('a start that has failed continues with the service that has failed', async () => {
  const { list, steps, failing } = makeServices();
  failing.add('c');
  await expect(list.start()).rejects.toThrow('c');
  await list.start();
  expect(steps).toEqual(['start a', 'start b', 'start c']);
});

test('aborting the list’s signal ends all services without calling their stop methods', async () => {
  const { list, steps } = makeServices();
  const term = new AbortController();
  await list.start(term.signal);
  term.abort();
  expect(steps.slice(3)).toEqual(['end c', 'end b', 'end a']);
});
