/**
 * The parts of a Linux that libraries expect in a Python jail: a user, a host name that resolves, and a PATH.
 */
import { hostname } from 'node:os';
import { dirname } from 'node:path';
import { NOBODY } from './jail.ts';

const USER = 'function';
const SYSTEM_PROGRAMS = ['/usr/local/bin', '/usr/bin', '/bin'];

export const JAILED_HOME = '/tmp/home';

export const JAILED_USER = { USER, LOGNAME: USER, SHELL: '/bin/sh' };

/** The interpreter's folder comes first, so that `python3` and packages' commands are the function's. */
export const searchPathOf = (executable: string): string =>
  [...new Set([dirname(executable), ...SYSTEM_PROGRAMS])].join(':');

/** Without a user namespace, a jail keeps the server's id. */
const idsOf = (own = NOBODY): readonly number[] => [...new Set([NOBODY, own])];

/** The text of each file, by its path in the jail. */
export const systemFiles = (): ReadonlyMap<string, string> =>
  new Map([
    [
      '/etc/passwd',
      idsOf(process.getuid?.())
        .map((id) => `${USER}:x:${id}:${NOBODY}::${JAILED_HOME}:/bin/sh\n`)
        .join(''),
    ],
    [
      '/etc/group',
      idsOf(process.getgid?.())
        .map((id) => `${USER}:x:${id}:\n`)
        .join(''),
    ],
    ['/etc/hosts', `127.0.0.1 localhost ${hostname()}\n::1 localhost\n`],
    ['/etc/nsswitch.conf', 'passwd: files\ngroup: files\nhosts: files\n'],
  ]);
