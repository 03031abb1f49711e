/**
 * The repairs of a lost update: each is a draft of the DAG, or a place to change by hand. A separate entry of
 * the package, which a page loads when an update has been lost.
 */
import type { DagDetail, Draft, FunctionDetail } from '@stormglass/contract';
import { levelTraits } from '@stormglass/core';
import { type CloudCall, parseCode, type ParsedCode, putsOf } from './cloud-calls.ts';
import { rewriteAsUpdates } from './rewrite-as-update.ts';

export interface LostUpdate {
  readonly dag: DagDetail;
  /** The functions that the DAG's runs call. */
  readonly functions: readonly FunctionDetail[];
  /** The key, and the node whose puts lost its updates, as far as they are known. */
  readonly key?: string | undefined;
  readonly node?: string | undefined;
}

/** Where the key is read and put. Lines count from 1, and are absent if the source does not show them. */
export interface UpdatePlace {
  readonly function: string;
  readonly getLine?: number | undefined;
  readonly putLine?: number | undefined;
}

/** `list` and `flush` fail under the repair. A `fetch` or a `send` is repeated when a run starts again. */
export interface RepairWarning {
  readonly function: string;
  readonly uses: 'list' | 'flush' | 'fetch' | 'send';
}

export interface Repair {
  readonly kind: 'update' | 'serializable' | 'merge';
  /** The field `draft` of a repaired run. Absent if the repair is made by hand, at the place. */
  readonly draft?: Draft | undefined;
  readonly warnings: readonly RepairWarning[];
}

export interface Repairs {
  /** Absent if none of the functions can be named. */
  readonly place: UpdatePlace | undefined;
  /** In the order in which they are offered. */
  readonly repairs: readonly Repair[];
}

interface ParsedFunction {
  readonly detail: FunctionDetail;
  readonly parsed: ParsedCode | undefined;
}

const WARNED = ['list', 'flush', 'fetch', 'send'] as const;

function warningsOf({ detail, parsed }: ParsedFunction): readonly RepairWarning[] {
  const files = Object.entries(detail.files ?? {}).map(([file, source]) =>
    parseCode({ ...detail, source, language: file.endsWith('ts') ? 'typescript' : 'javascript' }),
  );
  const used = new Set(
    [parsed, ...files].flatMap((code) => [
      ...(code?.calls.map(({ method }) => method) ?? []),
      ...(code?.names.undeclared.some(({ identifier }) => identifier.name === 'fetch')
        ? ['fetch']
        : []),
    ]),
  );
  return WARNED.filter((uses) => used.has(uses)).map((uses) => ({ function: detail.name, uses }));
}

const lineOf = (call: CloudCall | undefined): number | undefined => call?.node.loc?.start.line;

/** The node's own function comes first, then one that gets the key before it puts it. */
function writerOf(all: readonly ParsedFunction[], { dag, node, key }: LostUpdate) {
  const named = dag.nodes.find(({ id }) => id === node)?.function;
  const writers = all.map((one) => ({ ...one, puts: one.parsed ? putsOf(one.parsed, key) : [] }));
  return (
    writers.find(({ detail }) => detail.name === named) ??
    writers.find(({ puts }) => puts[0]?.get !== undefined) ??
    writers.find(({ puts }) => puts.length > 0)
  );
}

export function repairsOf(lost: LostUpdate): Repairs {
  const { dag } = lost;
  const all = lost.functions.map((detail) => ({ detail, parsed: parseCode(detail) }));
  const warnings = all.flatMap(warningsOf);
  const writer = writerOf(all, lost);
  const isSerializable = levelTraits[dag.consistency ?? 'lww'].validatesAll;
  const level: readonly Repair[] = isSerializable
    ? []
    : [{ kind: 'serializable', draft: { dag: { ...dag, consistency: 'serializable' } }, warnings }];
  if (writer === undefined) return { place: undefined, repairs: level };
  const { detail, parsed, puts } = writer;
  // A flush fails after an update.
  const mayUpdate = parsed !== undefined && warnings.every(({ uses }) => uses !== 'flush');
  const source = mayUpdate ? rewriteAsUpdates(detail, parsed, puts) : undefined;
  return {
    place: { function: detail.name, getLine: lineOf(puts[0]?.get), putLine: lineOf(puts[0]?.put) },
    repairs: [
      {
        kind: 'update',
        draft: source === undefined ? undefined : { functions: [{ ...detail, source }] },
        warnings: warnings.filter(({ uses }) => uses !== 'list'),
      },
      ...level,
      { kind: 'merge', warnings: [] },
    ],
  };
}
