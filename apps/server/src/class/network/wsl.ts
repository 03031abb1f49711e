/**
 * Notices WSL 2, whose network is by default a private one behind Windows.
 */
import { execFileSync } from 'node:child_process';
import { release } from 'node:os';
import type { ClassDetail } from '@stormglass/contract';
import { orUndefined } from '@stormglass/core';

const ASK_TIMEOUT_MS = 2_000;

const askWslinfo = (): string =>
  execFileSync('wslinfo', ['--networking-mode'], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: ASK_TIMEOUT_MS,
  });

/** `undefined` outside WSL 2. A version without `wslinfo` counts as having the default, NAT. */
export function wslNetwork(kernel = release(), askMode = askWslinfo): ClassDetail['wsl'] {
  if (!/microsoft-standard|wsl2/iu.test(kernel)) return undefined;
  return /^(?:mirrored|bridged)\b/u.test(orUndefined(askMode) ?? '') ? 'shared' : 'nat';
}

/** The lines that follow the server's addresses in the terminal. */
export const wslAdvice = (network = wslNetwork()): readonly string[] =>
  network === 'nat'
    ? [
        'This is WSL 2 behind NAT, so no other machine reaches these addresses. In Windows, set',
        'networkingMode=mirrored in .wslconfig and open the port in the firewall: ' +
          'see docs/teaching/class.md.',
      ]
    : [];
