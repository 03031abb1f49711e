/**
 * Keeps the server's open files from child processes. LMDB opens its data files inheritable and
 * writable, and a process that runs user code must not have them.
 */
import type { StdioOptions } from 'node:child_process';
import { closeSync, existsSync, fstatSync, openSync, readdirSync } from 'node:fs';
import { devNull } from 'node:os';

/** Lists this process's descriptors on Linux and macOS. Masking one that is not inheritable is harmless. */
const OWN_DESCRIPTORS = '/dev/fd';

function isFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    // Already closed, like the descriptor that read the directory.
    return false;
  }
}

/** Throws if the list cannot be read, so that no child starts with unmasked files. */
const ownFiles = (): readonly number[] =>
  existsSync(OWN_DESCRIPTORS) ? readdirSync(OWN_DESCRIPTORS).map(Number).filter(isFile) : [];

/** Calls `start` with pipes as the first `pipes` descriptors, and /dev/null in place of each open file. */
export function withoutOwnFiles<Child>(
  pipes: number,
  start: (stdio: Extract<StdioOptions, readonly unknown[]>) => Child,
): Child {
  const files = new Set(ownFiles());
  const count = Math.max(pipes, ...[...files].map((descriptor) => descriptor + 1));
  const nothing = openSync(devNull, 'r');
  try {
    return start(
      Array.from({ length: count }, (_, descriptor) => {
        if (descriptor < pipes) return 'pipe';
        return files.has(descriptor) ? nothing : 'ignore';
      }),
    );
  } finally {
    closeSync(nothing);
  }
}
