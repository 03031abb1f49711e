/** Telling WSL 2 and its network from other machines. */
import { expect, test } from 'vitest';
import { wslNetwork } from './wsl.ts';

const WSL = '6.6.87.2-microsoft-standard-WSL2';

test.each([
  [WSL, 'nat\n', 'nat'],
  [WSL, 'mirrored\n', 'shared'],
  ['4.19.128-microsoft-standard', undefined, 'nat'],
  ['6.8.0-1021-azure', undefined, undefined],
])('the kernel %s with the mode %j has the network %s', (kernel, mode, network) => {
  const askMode = () => {
    if (mode === undefined) throw new Error('wslinfo is not installed');
    return mode;
  };
  expect(wslNetwork(kernel, askMode)).toBe(network);
});
