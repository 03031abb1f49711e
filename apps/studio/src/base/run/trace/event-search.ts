/** Finds events by what their row says, and by the values that they carry. */
import type { EventRecord } from '@stormglass/contract';
import { foldText } from '@stormglass/core';
import { eventRowOf } from './event-row.ts';

/** Caches each record's search text, because every keystroke searches all records. */
const texts = new WeakMap<EventRecord, string>();

function textOf(record: EventRecord): string {
  const known = texts.get(record);
  if (known !== undefined) return known;
  const { node, sentence, detail } = eventRowOf(record);
  const values = [
    'preview' in record ? record.preview : '',
    'result' in record ? record.result : '',
    ...('values' in record ? (record.values ?? []).map(({ preview }) => preview) : []),
  ];
  const text = foldText([record.kind, node, sentence, detail, ...values].join(' '));
  texts.set(record, text);
  return text;
}

/** The records whose row or conflict contains every word of `query`, ignoring case. */
export function searchEvents(
  records: readonly EventRecord[],
  query: string,
  conflicts: ReadonlyMap<number, string>,
): readonly EventRecord[] {
  const words = foldText(query).match(/\S+/gu);
  return words === null
    ? records
    : records.filter((record) =>
        words.every(
          (word) =>
            textOf(record).includes(word) ||
            foldText(conflicts.get(record.seq) ?? '').includes(word),
        ),
      );
}
