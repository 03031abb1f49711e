/** The rows that say what a node has read and written. Pure. */
import type { NodeRun, ReadRecord, WriteRecord } from '@stormglass/contract';
import { accessValueText } from '../../base/run/marks/read-outcome.ts';

export interface WriteRow {
  readonly write: WriteRecord;
  /** The value that the node had read before its first write of the key. */
  readonly before: string | undefined;
  readonly after: string;
}

/** A key's last put or delete counts, and each merge after it. */
export function writeRowsOf({ reads, writes }: Pick<NodeRun, 'reads' | 'writes'>): WriteRow[] {
  const firstReads = new Map<string, ReadRecord>(
    reads.toReversed().map((read) => [read.key, read]),
  );
  return [...Map.groupBy(writes, ({ key }) => key)].flatMap(([key, ofKey]) => {
    const read = firstReads.get(key);
    const isBefore = read !== undefined && ofKey.every(({ seq }) => seq > read.seq);
    const last = ofKey.findLastIndex(({ operation }) => operation !== 'merge');
    return ofKey.slice(Math.max(0, last)).map((write) => ({
      write,
      before: isBefore && write.operation !== 'merge' ? accessValueText(read) : undefined,
      after: accessValueText(write) ?? write.operation,
    }));
  });
}
