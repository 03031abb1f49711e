import { expect, onTestFinished, test, vi } from 'vitest';
import { keepingAddresses } from './kept-lookup.ts';

const at = (address) => [{ address, family: 4 }];
const failure = (code) => Object.assign(new Error(code), { code });

test('a name keeps its last addresses while the resolver is slow or fails, but not once it is gone', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const asked = [];
  const resolve = keepingAddresses(() => asked[asked.push(Promise.withResolvers()) - 1].promise);
  const answered = (settle) => {
    const found = resolve('db');
    settle(asked.at(-1));
    return found;
  };
  await expect(answered((one) => one.reject(failure('EAI_AGAIN')))).rejects.toThrow('EAI_AGAIN');
  expect(await answered((one) => one.resolve(at('10.0.0.1')))).toEqual(at('10.0.0.1'));

  const slow = Promise.all([resolve('db'), resolve('db')]);
  await vi.advanceTimersByTimeAsync(250);
  expect(await slow).toEqual([at('10.0.0.1'), at('10.0.0.1')]);
  expect(await answered((one) => one.resolve(at('10.0.0.2')))).toEqual(at('10.0.0.2'));
  expect(asked).toHaveLength(3);

  expect(await answered((one) => one.reject(failure('EAI_AGAIN')))).toEqual(at('10.0.0.2'));
  await expect(answered((one) => one.reject(failure('ENOTFOUND')))).rejects.toThrow('ENOTFOUND');
});
