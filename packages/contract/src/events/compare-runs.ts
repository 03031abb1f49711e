/**
 * Lines up what two runs got and did, and says which differences matter and which follow from others
 * (docs/reference/across-runs.md#compare).
 */
import { outerPathsOf } from '@stormglass/core';
import type { ComparedRow, ComparedSide, RunComparison } from './run-comparison.ts';
import { PREVIEW_LENGTH_MAX } from './function-events.ts';
import {
  type Difference,
  differencesOf,
  type Exchange,
  exchangeBetween,
  NO_EXCHANGE,
} from './incidental.ts';
import { type RunFact, type RunFacts, valueOfText } from './run-facts.ts';

const FIELDS_MAX = 20;

interface Pair {
  readonly a: RunFact | undefined;
  readonly b: RunFact | undefined;
}

type Judged = Pick<ComparedRow, 'state' | 'fields'>;

/** In the order of A. A fact that only B has comes after the fact that precedes it in B. */
function align(a: readonly RunFact[], b: readonly RunFact[], exchange: Exchange): readonly Pair[] {
  const partners = new Map<RunFact, RunFact>();
  const taken = new Set<RunFact>();
  for (const { neutral } of [NO_EXCHANGE, exchange]) {
    // A call has one function, which is compared and not looked for.
    const placeOf = (side: 'a' | 'b', { node, kind, name = '' }: RunFact): string =>
      `${node} ${kind} ${kind === 'code' ? '' : neutral(side, name)}`;
    const open = Map.groupBy(b.filter((fact) => !taken.has(fact)).toReversed(), (fact) =>
      placeOf('b', fact),
    );
    for (const fact of a) {
      const partner = partners.has(fact) ? undefined : open.get(placeOf('a', fact))?.pop();
      if (partner === undefined) continue;
      partners.set(fact, partner);
      taken.add(partner);
    }
  }
  const followers = new Map<RunFact | undefined, Pair[]>();
  let last: RunFact | undefined;
  for (const fact of b) {
    if (taken.has(fact)) last = fact;
    else {
      if (!followers.has(last)) followers.set(last, []);
      followers.get(last)?.push({ a: undefined, b: fact });
    }
  }
  return [
    ...(followers.get(undefined) ?? []),
    ...a.flatMap((fact) => {
      const partner = partners.get(fact);
      return [{ a: fact, b: partner }, ...((partner && followers.get(partner)) ?? [])];
    }),
  ];
}

const beginningOf = ({ text = '', cut }: RunFact): string => cut ?? text;

/** Whether the known parts of two values, of which at least one is cut, show a difference. */
function beginningsDiffer(a: RunFact, b: RunFact, { neutral }: Exchange): boolean {
  const [first, second] = [beginningOf(a), beginningOf(b)];
  if (first.startsWith(second) || second.startsWith(first)) return false;
  // The last word may be the beginning of a name that would have been exchanged.
  const [x = '', y = ''] = [neutral('a', first), neutral('b', second)].map((text) =>
    text.replace(/[\w@.-]*$/u, ''),
  );
  // Times in a cut text cannot be told from other numbers, so long numbers decide nothing.
  const [p = '', q = ''] = [x, y].map((text) => text.replaceAll(/\d[\d:.T-]{9,}/gu, '0'));
  return !p.startsWith(q) && !q.startsWith(p);
}

function* differencesIn(a: RunFact, b: RunFact, exchange: Exchange): Generator<Difference> {
  if (a.operation !== b.operation) yield { path: '$operation', a: a.operation, b: b.operation };
  const isCut = (a.cut ?? b.cut) !== undefined;
  if (!isCut) yield* differencesOf(exchange, valueOfText(a.text), valueOfText(b.text));
  else if (a.text !== undefined && b.text !== undefined) {
    // An argument that is whole in one run may be cut in the other.
    const differences = differencesOf(exchange, valueOfText(a.text), valueOfText(b.text));
    yield* differences.filter(
      (one) => one.path.includes('.') || (one.a !== undefined && one.b !== undefined),
    );
    if (a.cut !== undefined && b.cut !== undefined && beginningsDiffer(a, b, exchange))
      yield { path: '', a: a.cut, b: b.cut };
  } else {
    const lacksValue = [a, b].some(({ text, cut }) => (text ?? cut) === undefined);
    const isUnknown = a.cut === '' || b.cut === '';
    if ((lacksValue && !isUnknown) || beginningsDiffer(a, b, exchange))
      yield { path: '', a: a.cut ?? valueOfText(a.text), b: b.cut ?? valueOfText(b.text) };
  }
  yield* differencesOf(exchange, a.extras ?? {}, b.extras ?? {});
}

function judge({ a, b }: Pair, exchange: Exchange): Judged {
  if (a === undefined || b === undefined) return { state: 'differs', fields: [] };
  if (a.kind === 'code') {
    const isSame = a.name === b.name && (a.digest ?? a.version) === (b.digest ?? b.version);
    return { state: isSame ? 'same' : 'differs', fields: [] };
  }
  const fields = [...differencesIn(a, b, exchange).take(FIELDS_MAX)];
  if (fields.length > 0) return { state: 'differs', fields };
  const isOneVersion =
    a.kind === 'read' && a.etag !== undefined && a.etag === b.etag && a.name === b.name;
  if ((a.cut ?? b.cut) !== undefined && !isOneVersion) return { state: 'unknown', fields };
  const isSame = a.name === b.name && differencesIn(a, b, NO_EXCHANGE).next().done === true;
  return { state: isSame ? 'same' : 'incidental', fields };
}

/** A difference may be a whole subtree of a large value. */
function shortened(value: unknown): unknown {
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null);
  return text.length > PREVIEW_LENGTH_MAX
    ? `${text.slice(0, PREVIEW_LENGTH_MAX).toWellFormed()}…`
    : value;
}

function sideOf(fact: RunFact | undefined): ComparedSide | undefined {
  if (fact === undefined) return undefined;
  const { name, text, cut, version, etag, writer, operation, seq } = fact;
  const isPartial = text !== undefined && cut !== undefined;
  const whole = isPartial ? `${text.slice(0, -1)}${text === '{}' ? '' : ','}${cut}` : (text ?? cut);
  return {
    name,
    preview: whole?.slice(0, PREVIEW_LENGTH_MAX),
    version,
    etag,
    writer,
    operation,
    seq,
  };
}

const isAtOrBelow = (path: string, outer: string): boolean =>
  path.startsWith(outer) && ['', '/', '['].includes(path.charAt(outer.length));

const nameOf = ({ a, b }: ComparedRow): string | undefined => (a ?? b)?.name;
const valuesOf = ({ fields }: ComparedRow): string[] =>
  fields.map(({ a, b }) => JSON.stringify([a, b]));

/** Decides, row by row, whether a difference follows from an earlier one. */
class Causes {
  readonly #rows: ComparedRow[];
  readonly #sources: ReadonlyMap<string, readonly (readonly [string, string])[]>;
  /** The indices of the differences so far, by their call. */
  readonly #byNode = new Map<string, number[]>();
  /** The results and answers that differ, in their order. */
  readonly #results: number[] = [];

  constructor(rows: ComparedRow[], edges: RunFacts['edges']) {
    this.#rows = rows;
    this.#sources = Map.groupBy(edges, ([, to]) => to);
  }

  /** @param inputDifferences gives the differences of an input row without any exchange */
  explain(
    at: number,
    row: ComparedRow,
    inputDifferences: (at: number) => readonly Difference[],
  ): void {
    const found = this.#causeOf(at, row) ?? this.#exchangedInput(row, inputDifferences);
    if (found !== undefined)
      this.#rows[at] = { ...row, state: 'follows', cause: this.#rootOf(found) };
    this.#add(row.node, at);
    if (row.kind === 'result' || row.kind === 'answer') this.#results.push(at);
  }

  #add(node: string, at: number): void {
    if (!this.#byNode.has(node)) this.#byNode.set(node, []);
    this.#byNode.get(node)?.push(at);
  }

  readonly #rootOf = (at: number): number => this.#rows[at]?.cause ?? at;

  /** The inputs of the run explain only what nothing else does. */
  #best(candidates: readonly number[]): number | undefined {
    const isOfInput = (at: number): boolean => this.#rows[this.#rootOf(at)]?.kind === 'input';
    const inOrder = candidates.toSorted((x, y) => x - y);
    return inOrder.find((at) => !isOfInput(at)) ?? inOrder[0];
  }

  /** The rows that may have influenced the call so far: its inputs, and the results of its callees. */
  #inCall(node: string): readonly number[] {
    const ofCallees = this.#results.filter((at) => {
      const path = this.#rows[at]?.node ?? '';
      return path !== node && isAtOrBelow(path, node);
    });
    return [...(this.#byNode.get(node) ?? []), ...ofCallees];
  }

  /** The differing results of the calls from which an edge leads to this call, or to one that encloses it. */
  #upstream(node: string): readonly number[] {
    const targets = new Set([node, ...outerPathsOf(node)]);
    const sources = new Set<string>();
    for (const target of targets)
      for (const [from] of this.#sources.get(target) ?? []) {
        sources.add(from);
        targets.add(from);
      }
    const isUpstream = (path: string): boolean =>
      [path, ...outerPathsOf(path)].some((one) => sources.has(one));
    return this.#results.filter((at) => isUpstream(this.#rows[at]?.node ?? ''));
  }

  /** The rows that decide whether a call is made, and with which input. */
  #ofCaller(row: ComparedRow): number | undefined {
    const upstream = this.#upstream(row.node);
    const wanted = new Set(valuesOf(row));
    const giver = upstream.findLast((at) => {
      const result = this.#rows[at];
      return result !== undefined && valuesOf(result).some((pair) => wanted.has(pair));
    });
    if (giver !== undefined) return giver;
    const enclosing = [...outerPathsOf(row.node), ''].flatMap((path) =>
      this.#inCall(path).filter((at) => path !== '' || this.#rows[at]?.node === ''),
    );
    return this.#best([...upstream.slice(-1), ...enclosing]);
  }

  #causeOf(at: number, row: ComparedRow): number | undefined {
    const { node, kind, a, b } = row;
    const isOneSided = a === undefined || b === undefined;
    const own = this.#inCall(node);
    if (kind === 'code' || kind === 'answer') return isOneSided ? this.#ofCaller(row) : undefined;
    if (kind === 'input') {
      // The reads before an input are those of its `$ref` arguments.
      const read = own.find((one) => isOneSided || this.#rows[one]?.kind === 'read');
      return read ?? this.#ofCaller(row);
    }
    const isAsked = row.fields.some(({ path }) => /^\$(?:where|order|limit|after)/u.test(path));
    if (isOneSided || isAsked || !['read', 'query', 'response'].includes(kind))
      return this.#best(own) ?? (isOneSided ? this.#ofCaller(row) : undefined);
    // What a call gets is a cause, unless the run itself has written or asked for it differently.
    const givenBy = kind === 'response' ? 'request' : 'write';
    const found = this.#rows.findLastIndex(
      (other, index) => index < at && other.kind === givenBy && nameOf(other) === nameOf(row),
    );
    const giver = this.#rows[found];
    const isDifferent = giver?.state === 'differs' || giver?.state === 'follows';
    return isDifferent &&
      (kind === 'response' ? giver.node === node : giver.a?.preview === a.preview)
      ? found
      : undefined;
  }

  /** If nothing explains an output, then the names in its input were not incidental after all. */
  #exchangedInput(
    { node, kind, a, b }: ComparedRow,
    inputDifferences: (at: number) => readonly Difference[],
  ): number | undefined {
    const isGiven =
      a !== undefined &&
      b !== undefined &&
      ['code', 'read', 'query', 'response', 'answer'].includes(kind);
    if (isGiven) return undefined;
    const paths = kind === 'input' ? outerPathsOf(node) : [node, ...outerPathsOf(node)];
    const at = this.#rows.findIndex(
      (row) => row.kind === 'input' && row.state === 'incidental' && paths.includes(row.node),
    );
    const input = this.#rows[at];
    if (input === undefined) return undefined;
    this.#rows[at] = { ...input, state: 'differs', fields: [...inputDifferences(at)] };
    this.#add(input.node, at);
    return at;
  }
}

/**
 * @param exchanges whether names, UUIDs and times may be incidental. A replay gets the same ones as its run
 */
export function compareRuns(a: RunFacts, b: RunFacts, exchanges = true): RunComparison {
  const exchange = exchanges ? exchangeBetween(a, b) : NO_EXCHANGE;
  const pairs = align(a.facts, b.facts, exchange);
  const shown = (fields: readonly Difference[]) =>
    fields.map(({ path, ...values }) => ({ path, a: shortened(values.a), b: shortened(values.b) }));
  const rows = pairs.flatMap((pair): ComparedRow[] => {
    const fact = pair.a ?? pair.b;
    if (fact === undefined) return [];
    const { incomplete = [] } = (pair.a ? (pair.b ? undefined : b) : a) ?? {};
    const { state, fields }: Judged = incomplete.some(
      (path) => path === '' || isAtOrBelow(fact.node, path),
    )
      ? { state: 'unknown', fields: [] }
      : judge(pair, exchange);
    return [
      {
        node: fact.node,
        kind: fact.kind,
        a: sideOf(pair.a),
        b: sideOf(pair.b),
        fields: shown(fields),
        state,
      },
    ];
  });
  const causes = new Causes(rows, [...a.edges, ...b.edges]);
  const inputDifferences = (at: number) =>
    shown(judge(pairs[at] ?? { a: undefined, b: undefined }, NO_EXCHANGE).fields);
  for (const [at, row] of [...rows].entries())
    if (row.state === 'differs') causes.explain(at, row, inputDifferences);
  const earliest = rows.reduce((least, { cause = Infinity }) => Math.min(least, cause), Infinity);
  const first = earliest < Infinity ? earliest : rows.findIndex(({ state }) => state === 'differs');
  return { rows, first: first < 0 ? null : first };
}
