/**
 * The measure of a process's memory. The resident size would also count the pages of mapped stores, which
 * are page cache that the system reclaims when it needs them.
 */
import { readFileSync } from 'node:fs';

/** This process's `RssAnon`. `undefined` on other systems than Linux, and while no file can be opened. */
export function anonymousBytes(): number | undefined {
  try {
    const status = readFileSync('/proc/self/status', 'latin1');
    const kb = /^RssAnon:\s*(?<kb>\d+)/mu.exec(status)?.groups?.['kb'];
    return kb === undefined ? undefined : Number(kb) * 1024;
  } catch {
    return undefined;
  }
}
