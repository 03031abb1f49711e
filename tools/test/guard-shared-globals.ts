/**
 * Set-up of the test files that share a process: a file fails if it leaves one of Node's functions replaced.
 * Otherwise a later file would fail instead, and only when Vitest happens to give both to one process.
 */
import crypto from 'node:crypto';
import http from 'node:http';
import https from 'node:https';
import { basename } from 'node:path';
import { afterAll, expect, vi } from 'vitest';

const OWNERS: Readonly<Record<string, object>> = { Date, Math, crypto, http, https };

/** Does not call getters, some of which load a module or print a deprecation warning. */
function currentFunctions(): Map<string, unknown> {
  const functions = new Map<string, unknown>();
  for (const [ownerName, owner] of Object.entries(OWNERS)) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      const value: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
      if (typeof value === 'function') functions.set(`${ownerName}.${name}`, value);
    }
  }
  return functions;
}

const file = basename(expect.getState().testPath ?? '');
const before = currentFunctions();

afterAll(() => {
  // Vitest would restore spies only after this hook, and stubbed globals not at all.
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  const after = currentFunctions();
  const replaced = [...before.keys()].filter((name) => after.get(name) !== before.get(name));
  if (replaced.length === 0) return;
  const aloneName = file.replace('.test.', '.alone.test.');
  throw new Error(
    `This file has replaced ${replaced.join(', ')} for all later test files. ` +
      `Restore what it replaces, or move the test to ${aloneName}.`,
  );
});
