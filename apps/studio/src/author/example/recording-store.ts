/** The methods of `cloud` that read and write keys, for the example. They record, and change nothing. */
import { type CapsuleKind, mismatchFailure } from '@stormglass/core';
import type { FormCloud } from '../../base/blocks/code/scope.ts';
import { isUnknown, type PreviewOperation, UNKNOWN } from '../../base/blocks/preview.ts';
import { type ExampleKeys, joined, withWrites, writesAmong } from './example-keys.ts';

type StoreMethods = Pick<
  FormCloud,
  'get' | 'put' | 'putIfAbsent' | 'update' | 'delete' | 'merge' | 'lattice' | 'query'
>;

const KIND_NAMES: Readonly<Record<CapsuleKind, string>> = {
  register: 'a plain value',
  counter: 'a counter',
  set: 'a set',
  map: 'a map',
  max: 'a maximum',
};

/** Ends a block whose result depends on keys that the example does not know. */
const unknownResult = () => new Error(UNKNOWN);

/** A put does not read its key, so it notices the key's kind only if the worker's cache holds the key. */
export class PutMismatchError extends TypeError {}

export function recordingStore(keys: ExampleKeys, operations: PreviewOperation[]): StoreMethods {
  const current = () => withWrites(keys, writesAmong(operations, true));
  const read = (key: unknown) => (isUnknown(key) ? UNKNOWN : current().read(String(key)));

  function checkKind(key: unknown, kind: CapsuleKind): void {
    const held = isUnknown(key) ? undefined : current().kindOf?.(String(key));
    if (held === undefined || held === kind) return;
    // A Failed line can pass this message on, so it must be the one that a run has.
    if (kind !== 'register')
      throw new TypeError(mismatchFailure(String(key), { held, offered: kind }).detail);
    throw new PutMismatchError(
      `The key ${String(key)} holds ${KIND_NAMES[held]}, and cannot become ${KIND_NAMES[kind]}. Choose another key. ` +
        'A run may notice this only at its commit, after the later nodes have run.',
    );
  }

  const store: StoreMethods = {
    async get(key) {
      const value = read(key);
      const last = operations.at(-1);
      // The operation of a merge already has the value that the block then reads.
      if (last?.kind !== 'merge' || last.key !== key)
        operations.push({ kind: 'get', key: String(key), value });
      return value;
    },
    async put(key, value, options) {
      checkKind(key, 'register');
      operations.push({ kind: 'put', key: String(key), value, ...options });
    },
    async putIfAbsent(key, value, options) {
      const stored = read(key);
      if (stored === undefined) await store.put(key, value, options);
      else operations.push({ kind: 'get', key: String(key), value: stored });
      if (stored === UNKNOWN) throw unknownResult();
      return stored === undefined;
    },
    async update(key, change) {
      const value = change(await store.get(key));
      await store.put(key, value);
      return value;
    },
    async delete(key) {
      operations.push({ kind: 'delete', key: String(key), stored: read(key) });
    },
    async merge(key, lattice) {
      checkKind(key, lattice.kind);
      const stored = read(key);
      operations.push({
        kind: 'merge',
        key: String(key),
        lattice: lattice.kind,
        stored,
        offered: lattice.value,
        value: joined(stored, lattice),
      });
    },
    lattice: {
      counter: (value) => ({ kind: 'counter', value }),
      set: (value) => ({ kind: 'set', value }),
      max: (value) => ({ kind: 'max', value }),
    },
    async query({ prefix, limit, cursor }) {
      if (cursor === undefined) operations.push({ kind: 'find', prefix: String(prefix) });
      const rows = isUnknown(prefix) ? undefined : current().find?.(String(prefix));
      if (rows === undefined) throw unknownResult();
      const [start, end] = [Number(cursor ?? 0), Number(cursor ?? 0) + limit];
      return { rows: rows.slice(start, end), cursor: end < rows.length ? `${end}` : undefined };
    },
  };
  return store;
}
