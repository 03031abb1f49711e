/** The rows of the import dialog: each part of a bundle, and what becomes of it. Pure. */
import type { Bundle, BundleImported, Problem } from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';

export interface ImportRow {
  readonly id: string;
  readonly noun: string;
  readonly name: string;
  readonly outcome: 'new' | 'replaced' | 'copied' | 'kept' | 'same' | 'differs' | 'unknown';
  readonly text: string;
}

const NOUNS = {
  dags: 'DAG',
  functions: 'Function',
  triggers: 'Trigger',
  indexes: 'Index',
} as const;
/** The rows that need a decision come first. */
const ORDER = { replaced: 0, copied: 0, kept: 0, differs: 0, new: 1, unknown: 1, same: 2 };

function outcomeOf(
  id: string,
  answer: BundleImported | undefined,
  taken: readonly string[],
): Pick<ImportRow, 'outcome' | 'text'> {
  if (answer === undefined)
    return taken.includes(id)
      ? { outcome: 'differs', text: 'differs' }
      : { outcome: 'unknown', text: '' };
  const copy = answer.copies?.[id];
  if (copy !== undefined) return { outcome: 'copied', text: `added as ${copy.split('/')[1]}` };
  if (answer.created.includes(id)) return { outcome: 'new', text: 'new' };
  if (answer.updated.includes(id)) return { outcome: 'replaced', text: 'replaced' };
  return answer.kept?.includes(id) === true
    ? { outcome: 'kept', text: 'differs, left out' }
    : { outcome: 'same', text: 'here already' };
}

function keyRows(count: number, answer: BundleImported | undefined): readonly ImportRow[] {
  const { written = 0, replaced = 0, kept = 0 } = answer?.keys ?? {};
  const rest = answer === undefined ? '' : 'here already';
  const groups = [
    [kept, 'kept', kept === 1 ? 'differs, left out' : 'differ, left out'],
    [replaced, 'replaced', 'overwritten'],
    [written - replaced, 'new', 'new'],
    [count - written - kept, answer === undefined ? 'unknown' : 'same', rest],
  ] as const;
  return groups
    .filter(([keys]) => keys > 0)
    .map(([keys, outcome, text]) => ({
      id: `keys/${outcome}`,
      noun: 'Data',
      name: countText(keys, 'key'),
      outcome,
      text,
    }));
}

/**
 * @param answer `undefined` while the server has not agreed
 * @param taken the names that have other content on the server
 */
export function importRows(
  { dag, dags = [], functions = [], triggers = [], indexes = [], data = [] }: Bundle,
  answer: BundleImported | undefined,
  taken: readonly string[],
): readonly ImportRow[] {
  const lists = { dags: dag === undefined ? dags : [dag, ...dags], functions, triggers, indexes };
  const rows = (['dags', 'functions', 'triggers', 'indexes'] as const).flatMap((list) =>
    lists[list].map(({ name }) => {
      const id = `${list}/${name}`;
      return { id, noun: NOUNS[list], name, ...outcomeOf(id, answer, taken) };
    }),
  );
  return [...rows, ...keyRows(data.length, answer)].toSorted(
    (a, b) => ORDER[a.outcome] - ORDER[b.outcome],
  );
}

/** A refusal, with the part of the bundle that it is about. */
export function refusalText(problem: Problem): string {
  const { trigger, dag, function: name, file, line, detail } = problem;
  const parts = [
    ['Trigger', trigger],
    ['DAG', dag],
    ['Function', name],
  ].filter(([, part]) => typeof part === 'string');
  const place = [parts[0]?.join(' '), file, typeof line === 'number' && `line ${line}`];
  const where = place.filter((part) => typeof part === 'string').join(', ');
  return where === '' ? detail : `${where}: ${detail}`;
}
