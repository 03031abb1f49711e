/** The sentences and rows that sum up the replay of a draft. */
import type { ComparedRow, InvocationStatus, ReplayedRun } from '@stormglass/contract';
import {
  callNameOf,
  contrastOf,
  isDifference,
  isOutput,
  nameOfRow,
} from '../../../base/run/compare/difference-text.ts';

export interface ReplayRow {
  readonly run: InvocationStatus;
  /** Absent until the run has been replayed. */
  readonly replay: ReplayedRun | undefined;
}

export const countOf = (rows: readonly ReplayRow[], verdict: ReplayedRun['verdict']): number =>
  rows.filter(({ replay }) => replay?.verdict === verdict).length;

const outputsOf = (replay: ReplayedRun | undefined): readonly ComparedRow[] =>
  replay?.verdict === 'differs'
    ? replay.rows.filter((row) => isDifference(row) && isOutput(row))
    : [];

const VERBS: Readonly<Record<string, string>> = {
  result: 'returns',
  write: 'writes',
  request: 'sends',
  start: 'asks for',
};

/** Where most of the runs begin to differ. `contrast` is set if they all have the same values there. */
export function beginningOf(rows: readonly ReplayRow[]) {
  const firsts = rows.flatMap(({ replay }) => outputsOf(replay).slice(0, 1));
  const groups = Map.groupBy(firsts, (row) => `${row.node} ${row.kind} ${contrastOf(row).field}`);
  const [most = []] = [...groups.values()].toSorted((a, b) => b.length - a.length);
  const [row] = most;
  if (row === undefined) return undefined;
  const { field, a, b } = contrastOf(row);
  const isUniform = most.every((other) => contrastOf(other).a === a && contrastOf(other).b === b);
  return {
    count: most.length,
    call: callNameOf(row),
    verb: VERBS[row.kind] ?? '',
    field,
    contrast: isUniform ? { a, b } : undefined,
  };
}

/** The difference in the run's own result, or else its last output that differs, and the other outputs. */
export function changesOf(replay: ReplayedRun | undefined) {
  const outputs = outputsOf(replay);
  const results = outputs.filter(({ kind, node }) => kind === 'result' && !/[/[]/u.test(node));
  const effects = outputs.filter(({ kind }) => kind !== 'result');
  const main = results.at(-1) ?? effects[0] ?? outputs.at(-1);
  return {
    main: main && { ...contrastOf(main), isResult: main.kind === 'result' },
    effects: effects.map((row) => ({ kind: row.kind, name: nameOfRow(row) })),
  };
}
