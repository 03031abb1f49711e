/**
 * The repairs of a lost update: each is a draft of the DAG, or a place to change by hand. A separate entry of
 * the package, which a page loads when an update has been lost.
 */
import type { DagDetail, Draft, FunctionDetail } from '@stormglass/contract';
import { DEFAULT_LEVEL, levelTraits } from '@stormglass/core';
import { isNamed, keyOf, nodesOf } from '../source/parse-module.ts';
import { type CloudCall, parseCode, type ParsedCode, putsOf } from './cloud-calls.ts';
import { rewriteAsUpdates } from './rewrite-as-update.ts';

export interface LostUpdate {
  readonly dag: DagDetail;
  /** The functions that the DAG's runs call. */
  readonly functions: readonly FunctionDetail[];
  /** The functions of each other DAG that may call one of them. */
  readonly sharers?: readonly (readonly FunctionDetail[])[] | undefined;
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

/**
 * `flush` fails under the repair. A `fetch` or a `send` is repeated when a run starts again.
 * The callee of an `invoke` may do any of these.
 */
export interface RepairWarning {
  readonly function: string;
  readonly uses: 'flush' | 'fetch' | 'send' | 'invoke';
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
  /** The warnings of the repair `update`, if the code calls `cloud.update` already. */
  readonly warnings: readonly RepairWarning[];
}

interface ParsedFunction {
  readonly detail: FunctionDetail;
  readonly parsed: ParsedCode | undefined;
  /** The methods of `cloud`, and `fetch`, that its source and its files may use. */
  readonly used: ReadonlySet<string>;
}

const WARNED = ['flush', 'fetch', 'send', 'invoke'] as const;
/** These count on any object, because a helper may know `cloud` under any name. */
const ON_ANY_OBJECT = new Set(['flush', 'fetch', 'invoke']);

function usesIn({ calls, names, module }: ParsedCode): readonly string[] {
  const members = [...nodesOf(module.program)].flatMap((node) => {
    if (node.type === 'CallExpression') return keyOf(node.callee) ?? [];
    const isGlobal = node.type === 'MemberExpression' && isNamed(node.object, 'globalThis');
    return isGlobal ? (keyOf(node) ?? []) : [];
  });
  return [
    ...calls.map(({ method }) => method),
    ...members.filter((name) => ON_ANY_OBJECT.has(name)),
    ...(names.undeclared.some(({ identifier }) => identifier.name === 'fetch') ? ['fetch'] : []),
  ];
}

const PYTHON_CALL = /\b(?:cloud|cloudburst)\.(?<method>\w+)\(/gu;
const PYTHON_HTTP =
  /^[ \t]*(?:import|from)\b.*\b(?:urllib3?|http\.client|requests|httpx|boto3)\b/mu;

/** Python is not rewritten, but a repair of its DAG has the same warnings. */
function usesInPython({ source, files = {} }: FunctionDetail): ReadonlySet<string> {
  const code = [source, ...Object.values(files)].join('\n').replaceAll(/^[ \t]*#.*/gmu, '');
  const methods = Array.from(code.matchAll(PYTHON_CALL), ({ groups }) => groups?.['method'] ?? '');
  return new Set([...methods, ...(PYTHON_HTTP.test(code) ? ['fetch'] : [])]);
}

/** Keys are not compared, so a line is named only if the source has no other get or put. */
function linesInPython({ source }: FunctionDetail): Omit<UpdatePlace, 'function'> {
  const lines = source.split(/\r\n?|\n/u).map((line) => line.replace(/^[ \t]*#.*/u, ''));
  const onlyLineOf = (method: string): number | undefined => {
    const [first, second] = lines.flatMap((line, at) =>
      [...line.matchAll(PYTHON_CALL)].some(({ groups }) => groups?.['method'] === method)
        ? at + 1
        : [],
    );
    return second === undefined ? first : undefined;
  };
  const putLine = onlyLineOf('put');
  return { getLine: putLine && onlyLineOf('get'), putLine };
}

function parseFunction(detail: FunctionDetail): ParsedFunction {
  if (detail.language === 'python')
    return { detail, parsed: undefined, used: usesInPython(detail) };
  const parsed = parseCode(detail);
  const files = Object.entries(detail.files ?? {}).map(([file, source]) =>
    parseCode({ ...detail, source, language: file.endsWith('ts') ? 'typescript' : 'javascript' }),
  );
  const used = new Set([parsed, ...files].flatMap((code) => (code ? usesIn(code) : [])));
  return { detail, parsed, used };
}

const warningsOf = ({ detail, used }: ParsedFunction): readonly RepairWarning[] =>
  WARNED.filter((uses) => used.has(uses)).map((uses) => ({ function: detail.name, uses }));

/** The warnings about an update in the `updaters`, for this DAG and the others that call one of them. */
function updateWarningsOf(
  updaters: readonly ParsedFunction[],
  all: readonly ParsedFunction[],
  { sharers = [] }: LostUpdate,
): readonly RepairWarning[] {
  if (updaters.length === 0) return [];
  const isAmong = (some: readonly ParsedFunction[], { name }: FunctionDetail): boolean =>
    some.some(({ detail }) => detail.name === name);
  const others = sharers
    .filter((functions) => functions.some((fn) => isAmong(updaters, fn)))
    .flatMap((functions) => functions.filter((fn) => !isAmong(all, fn)));
  const distinct = [...new Map(others.map((other) => [other.name, other])).values()];
  return [...all, ...distinct.map((one) => parseFunction(one))].flatMap((one) => warningsOf(one));
}

const lineOf = (call: CloudCall | undefined): number | undefined => call?.node.loc?.start.line;

/** The node's own function comes first, then one that gets the key before it puts it. */
function writerOf(all: readonly ParsedFunction[], { dag, node, key }: LostUpdate) {
  const named = dag.nodes.find(({ id }) => id === node)?.function;
  const writers = all.map((one) => ({ ...one, puts: one.parsed ? putsOf(one.parsed, key) : [] }));
  return (
    writers.find(({ detail }) => detail.name === named) ??
    writers.find(({ puts }) => puts[0]?.get !== undefined) ??
    writers.find(({ puts }) => puts.length > 0) ??
    writers.find(({ parsed, used }) => parsed === undefined && used.has('put'))
  );
}

export function repairsOf(lost: LostUpdate): Repairs {
  const { dag } = lost;
  const all = lost.functions.map((detail) => parseFunction(detail));
  const updaters = all.filter(({ used }) => used.has('update'));
  const standing = updateWarningsOf(updaters, all, lost);
  const warnings = all.flatMap(warningsOf);
  const writer = writerOf(all, lost);
  const isSerializable = levelTraits[dag.consistency ?? DEFAULT_LEVEL].validatesAll;
  const level: readonly Repair[] = isSerializable
    ? []
    : [{ kind: 'serializable', draft: { dag: { ...dag, consistency: 'serializable' } }, warnings }];
  if (writer === undefined) return { place: undefined, repairs: level, warnings: standing };
  const { detail, parsed, puts } = writer;
  const ofUpdate = updateWarningsOf([writer], all, lost);
  // A flush fails after an update.
  const mayUpdate = parsed !== undefined && ofUpdate.every(({ uses }) => uses !== 'flush');
  const source = mayUpdate ? rewriteAsUpdates(detail, parsed, puts) : undefined;
  return {
    place: {
      function: detail.name,
      ...(detail.language === 'python'
        ? linesInPython(detail)
        : { getLine: lineOf(puts[0]?.get), putLine: lineOf(puts[0]?.put) }),
    },
    repairs: [
      {
        kind: 'update',
        draft: source === undefined ? undefined : { functions: [{ ...detail, source }] },
        warnings: ofUpdate,
      },
      ...level,
      { kind: 'merge', warnings: [] },
    ],
    warnings: standing,
  };
}
