/** The events table in place of the lanes: the same content as text. */
import {
  causalFutureOf,
  causalPastOf,
  conflictKindsOf,
  type EventRecord,
  RunCursor,
} from '@stormglass/contract';
import { useMemo } from 'react';
import { EventsTable } from '../../base/run/trace/EventsTable.tsx';
import type { Moves } from './moves.ts';
import type { Scene } from './scene.ts';
import styles from './Step.module.css';

export function StepEvents({ scene, moves }: { readonly scene: Scene; readonly moves: Moves }) {
  const { timeline, head, pair, anchor } = scene;
  const { momentOf, records, view, conflicts } = useMemo(() => {
    const byRecord = new Map(timeline.moments.map((moment) => [moment.record, moment]));
    return {
      momentOf: byRecord,
      conflicts: conflictKindsOf(timeline),
      records: [...byRecord.keys()],
      view: new RunCursor().seek(timeline.ownRecords),
    };
  }, [timeline]);
  const a = pair?.a ?? anchor;
  const relationOf = useMemo(() => {
    if (a === undefined) return undefined;
    const [past, future] = [causalPastOf(a), causalFutureOf(timeline, a)];
    return (record: EventRecord) => {
      const moment = momentOf.get(record) ?? a;
      if (moment === a) return 'A';
      return past.has(moment) ? 'before A' : future.has(moment) ? 'after A' : 'beside A';
    };
  }, [a, timeline, momentOf]);
  return (
    <div className={styles['events']} data-region>
      <EventsTable
        records={records}
        nodes={view.nodes}
        conflicts={conflicts}
        invocation={view.summary?.invocation}
        startedAt={view.summary?.startedAt}
        selectedSeq={head.record.seq}
        relationOf={relationOf}
        onSelect={(record, withShift) => moves.select(momentOf.get(record) ?? head, withShift)}
      />
    </div>
  );
}
