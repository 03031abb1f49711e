/**
 * Says why bubblewrap cannot make a jail on this machine, and what would let it.
 */
import { existsSync, readFileSync } from 'node:fs';
import { orUndefined } from '@stormglass/core';

/** Reads a file of the system; `undefined` if it is missing. */
type ReadSetting = (path: string) => string | undefined;

const readSetting: ReadSetting = (path) =>
  existsSync(path) ? orUndefined(() => readFileSync(path, 'utf8').trim()) : undefined;

const OPTIONS = 'See "The jail" in docs/operating/containers.md.';

/** The first that holds is the cause. */
const CAUSES: readonly (readonly [path: string, holds: RegExp, sentences: string])[] = [
  [
    '/proc/sys/user/max_user_namespaces',
    /^0$/u,
    'The kernel allows no user namespaces. Raise the sysctl user.max_user_namespaces.',
  ],
  [
    '/proc/sys/kernel/unprivileged_userns_clone',
    /^0$/u,
    'The kernel allows user namespaces only to root. Set the sysctl kernel.unprivileged_userns_clone to 1.',
  ],
  [
    '/proc/self/attr/current',
    /\(enforce\)/u,
    "The server has an AppArmor profile, and a container's profile forbids the jail's " +
      `mounts. ${OPTIONS}`,
  ],
  [
    '/proc/sys/kernel/apparmor_restrict_unprivileged_userns',
    /^1$/u,
    'AppArmor restricts user namespaces, as on Ubuntu 24.04. ' +
      'See "Without a jail" in docs/operating/access.md.',
  ],
  [
    '/proc/self/status',
    /^Seccomp:\s+2$/mu,
    "The server has a seccomp profile, and a container's profile forbids user namespaces. " +
      OPTIONS,
  ],
];

/** One or two sentences, for a bubblewrap that is installed and fails. */
export const whyBubblewrapFails = (read = readSetting): string =>
  CAUSES.find(([path, holds]) => holds.test(read(path) ?? ''))?.[2] ??
  'It needs user namespaces, which this system forbids. See "Without a jail" in docs/operating/access.md.';
