/** The form for what each worker's cache holds at the start. */
import { Select } from '../../../base/ui/Select.tsx';
import { entryOf, type EntryRow, rowOf } from './entry-rows.ts';
import { EntryRows } from './EntryRows.tsx';
import { type PartProps, usePart } from './use-part.ts';
import styles from './Setup.module.css';

const choices = [
  { id: 'open', label: 'Open', description: 'A search tries warm and empty caches' },
  { id: 'fixed', label: 'Fixed', description: 'Each cache holds what is listed, and nothing else' },
] as const;

/** A row without a value is the key as it is stored, unless it began as a cached absence. */
const copyOf = (row: EntryRow) => {
  const entry = entryOf(row);
  return row.text.trim() === '' && entry !== row.original ? entry.key : entry;
};

export function CachesPart({ experiment: { caches, workers }, onChange }: PartProps) {
  const [{ isFixed, rows }, edit] = usePart(
    () => ({
      isFixed: Object.keys(caches).length > 0,
      rows: new Map<string, readonly EntryRow[]>(
        Object.entries(caches).map(([worker, copies]) => [
          worker,
          copies.map((copy) =>
            typeof copy === 'string'
              ? { ...rowOf({ key: copy }), original: undefined }
              : rowOf(copy),
          ),
        ]),
      ),
    }),
    (form) => ({
      caches: Object.fromEntries(
        (form.isFixed ? workers : []).map((worker) => [
          worker,
          (form.rows.get(worker) ?? []).map((row) => copyOf(row)),
        ]),
      ),
    }),
    onChange,
  );
  return (
    <>
      <div className={styles['fields']}>
        <Select
          label="Caches at the start"
          choices={choices}
          value={isFixed ? 'fixed' : 'open'}
          onChange={(id) => edit({ isFixed: id === 'fixed' })}
        />
      </div>
      <p>
        {isFixed
          ? 'A copy with a value of its own is stale, and its update is in flight.'
          : 'A search tries warm and empty caches. Play starts with empty ones, or with the ' +
            'caches of an order that the search found.'}
      </p>
      {(isFixed ? workers : []).map((worker) => (
        <section key={worker} aria-label={`Cache of ${worker}`}>
          <h3>Cache of {worker}</h3>
          <EntryRows
            noun="copy"
            placeholder="as in the store"
            rows={rows.get(worker) ?? []}
            onChange={(changed) => edit({ rows: new Map(rows).set(worker, changed) })}
          />
        </section>
      ))}
    </>
  );
}
