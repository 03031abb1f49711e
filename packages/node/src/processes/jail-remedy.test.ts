import { expect, test } from 'vitest';
import { whyBubblewrapFails } from './jail-remedy.ts';

const UBUNTU = { '/proc/sys/kernel/apparmor_restrict_unprivileged_userns': '1' };
const FILTERED = { '/proc/self/status': 'Name:\tnode\nSeccomp:\t2\nSeccomp_filters:\t1' };

test.each<[Record<string, string>, string]>([
  [{ ...FILTERED, '/proc/sys/user/max_user_namespaces': '0' }, 'user.max_user_namespaces'],
  [{ '/proc/sys/kernel/unprivileged_userns_clone': '0' }, 'only to root'],
  [{ ...UBUNTU, '/proc/self/attr/current': 'docker-default (enforce)' }, 'an AppArmor profile'],
  [{ ...UBUNTU, '/proc/self/attr/current': 'unconfined' }, 'Ubuntu 24.04'],
  [{ ...FILTERED, '/proc/sys/user/max_user_namespaces': '10' }, 'a seccomp profile'],
  [{ '/proc/self/status': 'Seccomp:\t0' }, 'It needs user namespaces'],
])('with %o the cause has "%s"', (settings, words) => {
  expect(whyBubblewrapFails((path) => settings[path])).toContain(words);
});
