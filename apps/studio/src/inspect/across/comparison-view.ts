/** Arranges the rows of a comparison by call, and folds away what has nothing to tell. */
import type { ComparedRow, ComparedSide, RunComparison } from '@stormglass/contract';
import { outerPathsOf } from '@stormglass/core';
import { cardNameOf } from '../../base/document/invoked-calls.ts';
import {
  callNameOf,
  fieldNameOf,
  fromDifference,
  isDifference,
  valueOfSide,
  versionText,
  wholeText,
} from '../../base/run/compare/difference-text.ts';

/** A longer comparison folds its rows without a difference. */
const UNFOLDED_ROWS_MAX = 16;
/** The most rows that are drawn, however many differ. */
const ROWS_MAX = 300;
const FIELDS_SHOWN_MAX = 3;

export interface ShownRow {
  readonly at: number;
  readonly row: ComparedRow;
}

export interface Section {
  readonly key: number;
  readonly name: string;
  readonly note: string;
  readonly isNested: boolean;
  readonly rows: readonly ShownRow[];
}

/** The same code, and an inner input that is as expected, are no news. */
const isNews = (row: ComparedRow, at: number, rows: readonly ComparedRow[]): boolean =>
  (row.kind !== 'code' && row.kind !== 'input') ||
  isDifference(row) ||
  (row.kind === 'input' && rows.findIndex(({ kind }) => kind === 'input') === at);

function noteOf(row: ComparedRow, rows: readonly ComparedRow[], isContinued: boolean): string {
  if (isContinued) return 'continued';
  const [outer] = outerPathsOf(row.node).filter((path) => row.node.charAt(path.length) === '/');
  if (outer !== undefined) return `in ${cardNameOf(outer)}`;
  const code = rows.find(({ kind, node }) => kind === 'code' && node === row.node);
  return code?.state === 'same' && code.a !== undefined ? versionText(code.a) : '';
}

export function sectionsOf({ rows, first }: RunComparison, isUnfolded: boolean) {
  const news = rows.flatMap((row, at) => (isNews(row, at, rows) ? { at, row } : []));
  const wanted =
    isUnfolded || news.length <= UNFOLDED_ROWS_MAX
      ? news
      : news.filter(
          ({ row }) => row.kind === 'input' || isDifference(row) || row.state === 'unknown',
        );
  const shown = wanted.filter(({ at }, index) => index < ROWS_MAX || at === first);
  const sections: (Section & { readonly node: string; readonly rows: ShownRow[] })[] = [];
  const seen = new Set<string>();
  for (const one of shown) {
    const { node } = one.row;
    if (sections.at(-1)?.node !== node)
      sections.push({
        key: one.at,
        node,
        name: callNameOf(one.row),
        note: noteOf(one.row, rows, seen.has(node)),
        isNested: /[/[]/u.test(node),
        rows: [],
      });
    seen.add(node);
    sections.at(-1)?.rows.push(one);
  }
  return { sections, folded: news.length - wanted.length, omitted: wanted.length - shown.length };
}

export interface ShownField {
  readonly name: string;
  readonly text: string;
}

/** The fields that differ, or else the first few, and the number of the others. */
export function fieldsOf(
  row: ComparedRow,
  which: 'a' | 'b',
): { readonly fields: readonly ShownField[]; readonly more: number } {
  const side: ComparedSide = row[which] ?? {};
  if (row.kind === 'code') return { fields: [{ name: '', text: versionText(side) }], more: 0 };
  const value = valueOfSide(side);
  const members =
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value)
      : [];
  const differing = row.a?.operation === row.b?.operation ? row.fields : [];
  const all =
    differing.length > 0
      ? differing.map((field) => ({
          name: fieldNameOf(field.path),
          text: fromDifference(wholeText(field.a), wholeText(field.b))[which],
        }))
      : members.length > 0
        ? members.map(([name, member]) => ({ name, text: wholeText(member) }))
        : [
            {
              name: '',
              text:
                side.preview === ''
                  ? 'not recorded'
                  : value === undefined
                    ? 'no value'
                    : wholeText(value),
            },
          ];
  const fields = all.slice(0, FIELDS_SHOWN_MAX);
  return { fields, more: Math.max(members.length, all.length) - fields.length };
}

/** Whether the row is a later read of the two versions that are the first difference. */
export function repeatsFirst(row: ComparedRow, { rows, first }: RunComparison): boolean {
  const other = rows[first ?? -1];
  const versionsOf = ({ a, b }: ComparedRow) =>
    JSON.stringify([a?.name, a?.etag, b?.name, b?.etag]);
  return (
    other?.kind === 'read' &&
    row.kind === 'read' &&
    row !== other &&
    versionsOf(row) === versionsOf(other)
  );
}

export function remarkOn({ at, row }: ShownRow, comparison: RunComparison): string {
  const { first } = comparison;
  if (at === first) return 'First difference';
  if (repeatsFirst(row, comparison)) return 'The first one again';
  if (row.state === 'follows')
    return row.cause === first ? 'Follows from it' : 'Follows from another';
  if (row.state === 'differs') return 'Another difference';
  if (row.state === 'unknown') return 'Not known';
  if (row.state === 'incidental') return 'Only names or times';
  return row.a?.etag !== undefined && row.a.etag === row.b?.etag ? 'The same version' : '';
}
