/** The store as the example sees it: the stored keys, and on top of them the example's own writes. Pure. */
import { type CapsuleKind, distinctFilter } from '@stormglass/core';
import type { FoundRow, Lattice } from '../../base/blocks/code/scope.ts';
import {
  hasUnknown,
  isUnknown,
  type PreviewOperation,
  UNKNOWN,
} from '../../base/blocks/preview.ts';

export interface ExampleKeys {
  /** The value of a key: `undefined` for a new one, and `UNKNOWN` while it loads. */
  readonly read: (key: string) => unknown;
  /** `undefined` for a new key, and while it loads. */
  readonly kindOf?: ((key: string) => CapsuleKind | undefined) | undefined;
  /** All keys with the prefix, in order. `undefined` while they load, or if they are too many. */
  readonly find?: ((prefix: string) => readonly FoundRow[] | undefined) | undefined;
}

type Write = Extract<PreviewOperation, { readonly kind: 'put' | 'merge' | 'delete' }>;

export const isWrite = (operation: PreviewOperation): operation is Write =>
  operation.kind === 'put' || operation.kind === 'merge' || operation.kind === 'delete';

/** A write of the example, which a run makes only perhaps if `isSure` is false. */
export type OwnWrite = Write & { readonly isSure: boolean };

export const writesAmong = (operations: readonly PreviewOperation[], isSure: boolean): OwnWrite[] =>
  operations.filter(isWrite).map((write) => ({ ...write, isSure }));

/** The value that `get` returns once the contribution has been merged into `stored`. */
export function joined(stored: unknown, { kind, value }: Lattice): unknown {
  if (hasUnknown([stored, value])) return UNKNOWN;
  if (kind === 'counter') return Number(stored ?? 0) + Number(value);
  if (kind === 'max') return Math.max(Number(stored ?? value), Number(value));
  const texts = [stored ?? [], value].flat().map((item) => JSON.stringify(item));
  return [...new Set(texts)]
    .toSorted()
    .filter(distinctFilter())
    .map((text): unknown => JSON.parse(text));
}

function valueAfter(before: unknown, write: OwnWrite): unknown {
  if (!write.isSure) return UNKNOWN;
  if (write.kind === 'merge') return joined(before, { kind: write.lattice, value: write.offered });
  return write.kind === 'put' ? write.value : undefined;
}

/** @param writes in the order in which the example makes them */
export function withWrites(keys: ExampleKeys, writes: readonly OwnWrite[]): ExampleKeys {
  const byKey = Map.groupBy(writes, ({ key }) => key);
  function read(key: string): unknown {
    const own = byKey.get(key) ?? [];
    // Only merges build on the stored value, so another key need not be loaded.
    return own.reduce(
      valueAfter,
      own.every(({ kind }) => kind === 'merge') ? keys.read(key) : undefined,
    );
  }
  function kindOf(key: string): CapsuleKind | undefined {
    const last = byKey.get(key)?.at(-1);
    if (last === undefined) return keys.kindOf?.(key);
    if (!last.isSure || last.kind === 'delete') return undefined;
    return last.kind === 'put' ? 'register' : last.lattice;
  }
  function find(prefix: string): readonly FoundRow[] | undefined {
    const stored = keys.find?.(prefix);
    if (stored === undefined || writes.some(({ key }) => isUnknown(key))) return undefined;
    const own = [...byKey.keys()].filter((key) => key.startsWith(prefix));
    if (own.some((key) => byKey.get(key)?.at(-1)?.isSure === false)) return undefined;
    return [
      ...stored.filter(({ key }) => !byKey.has(key)),
      ...own.map((key) => ({ key, value: read(key) })),
    ]
      .filter(({ value }) => value !== undefined)
      .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  }
  return { read, kindOf, find };
}
