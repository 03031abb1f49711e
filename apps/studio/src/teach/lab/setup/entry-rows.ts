/** States of keys as rows of a form, and back. Pure. */
import { type LabEntry, labEntry } from '@stormglass/contract/lab';
import { isKey } from '@stormglass/core';
import { typedText } from '../../../base/run/form/invocation-form.ts';
import { requireValue } from './typed-value.ts';

export interface EntryRow {
  readonly key: string;
  readonly kind: NonNullable<LabEntry['kind']>;
  readonly text: string;
  /** The values that are concurrent with `text`, and older. */
  readonly siblings: readonly string[];
  /** JSON, as in the file. Empty leaves it to the Lab. */
  readonly version: string;
  readonly dependencies: string;
  /** The entry that the row began as. It has what the form does not show: who wrote a sibling, and when. */
  readonly original?: LabEntry | undefined;
}

const textOf = (value: unknown): string => (value === undefined ? '' : typedText(value));
const jsonOf = (value: object | undefined): string => JSON.stringify(value) ?? '';

export function rowOf(original: LabEntry): EntryRow {
  const { key, kind = 'register', siblings = [], version, dependencies } = original;
  return {
    key,
    kind,
    text: textOf((siblings[0] ?? original).value),
    siblings: siblings.slice(1).map(({ value }) => textOf(value)),
    version: jsonOf(version),
    dependencies: jsonOf(dependencies),
    original,
  };
}

export const BLANK_ROW: EntryRow = { ...rowOf({ key: '' }), original: undefined };

/** A version belongs to one key of one kind, and fits one number of siblings. */
export function changeRow(row: EntryRow, fields: Partial<EntryRow>): EntryRow {
  const changed = { ...row, ...fields };
  const { key, kind, text, siblings } = changed;
  if (key !== row.key || kind !== row.kind) return { ...BLANK_ROW, key, kind, text };
  return siblings.length === row.siblings.length
    ? changed
    : { ...changed, version: '', original: undefined };
}

const EXAMPLES = { version: '{"w1": 2}', dependencies: '{"question": {"w1": 1}}' };

function clocksOf(row: EntryRow, field: keyof typeof EXAMPLES): Partial<LabEntry> {
  const value = requireValue(`The ${field} of ${row.key}`, row[field]);
  const parsed = labEntry.pick({ version: true, dependencies: true }).safeParse({ [field]: value });
  if (parsed.success) return parsed.data;
  throw new Error(`The ${field} of ${row.key} must be JSON such as ${EXAMPLES[field]}.`);
}

/**
 * An edited key keeps its version, so that caches and dependencies that name it stay valid. Throws an error
 * that names the key if the row is not valid.
 */
export function entryOf(row: EntryRow): LabEntry {
  const { key, kind, original } = row;
  if (!isKey(key)) throw new Error(key === '' ? 'A row has no key.' : `${key} is not a valid key.`);
  if (original !== undefined && jsonOf(rowOf(original)) === jsonOf(row)) return original;
  const values = [row.text, ...row.siblings].map((text) => requireValue(key, text));
  const [value] = values;
  const hasSiblings =
    values.length > 1 || (value !== undefined && original?.siblings !== undefined);
  return {
    key,
    kind: kind === 'register' ? undefined : kind,
    value,
    siblings: hasSiblings
      ? values.map((siblingValue, at) => ({ ...original?.siblings?.[at], value: siblingValue }))
      : undefined,
    ...clocksOf(row, 'version'),
    ...clocksOf(row, 'dependencies'),
  };
}
