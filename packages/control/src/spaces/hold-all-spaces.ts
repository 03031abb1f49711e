/**
 * Puts every space on hold in a server's own store, before any of its services has started.
 */
import type { Store } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import { ALL } from '../runs/holds.ts';
import { TABLES } from '../tables/all-tables.ts';
import { RECORD_PREFIX, storePrefixOf } from './space-record.ts';

export async function holdAllSpaces(
  store: Store,
  { codecOf, nowMs }: Pick<ControlPorts, 'codecOf' | 'nowMs'>,
): Promise<void> {
  const { prefix, schema } = TABLES.holds;
  const range = { prefix: RECORD_PREFIX, limit: Number.MAX_SAFE_INTEGER, isKnown: () => true };
  const spaces = (await store.scan(range)).map(({ key }) => key.slice(RECORD_PREFIX.length));
  const bytes = codecOf((stored) => schema.parse(stored)).encode({ sinceMs: Math.floor(nowMs()) });
  await store.save(
    ['', ...spaces.map(storePrefixOf)].map((own) => ({ key: own + prefix + ALL, bytes })),
  );
}
