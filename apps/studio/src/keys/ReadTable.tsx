/** The reads that were served one version of a key. */
import type { Key, KeyRead } from '@stormglass/core';
import { useState } from 'react';
import { Button } from '../design/primitives/Button.tsx';
import { useAddressQuery } from '../page/use-address-query.ts';
import { Mark } from '../run/marks/Mark.tsx';
import { timeText } from '../runs/time-text.ts';
import { MomentLink } from './MomentLink.tsx';
import page from '../page/Page.module.css';

const FIRST_ROWS = 8;

export function ReadTable({
  name,
  reads,
}: {
  readonly name: Key;
  readonly reads: readonly KeyRead[];
}) {
  const { run } = useAddressQuery();
  const [showsAll, setShowsAll] = useState(false);
  const shown = reads.filter(
    (read, index) => showsAll || index < FIRST_ROWS || read.stale || read.invocation === run,
  );
  return (
    <>
      <table className={page['table']} aria-label="Reads, newest first">
        <thead>
          <tr>
            <th style={{ width: `${timeText(reads.at(-1)?.at ?? 0).length + 8}ch` }}>Read at</th>
            <th>By</th>
            <th style={{ width: 128 }}>Cache</th>
            <th style={{ width: 72 }}>It was</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((read) => (
            <tr key={`${read.invocation} ${read.seq}`} aria-current={read.invocation === run}>
              <td>{timeText(read.at, { withMs: true })}</td>
              <td>
                <MomentLink name={name} moment={read} />
              </td>
              <td>
                <span className={page['marked']}>
                  <Mark kind={read.outcome} />
                  {read.worker} {read.outcome}
                </span>
              </td>
              <td>
                {read.stale ? (
                  <span className={page['badge']} data-tone="warning">
                    stale
                  </span>
                ) : (
                  <span className={page['quiet']}>fresh</span>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {shown.length < reads.length && (
        <div className={page['more']}>
          <Button size="small" onPress={() => setShowsAll(true)}>
            Show all {reads.length} reads
          </Button>
        </div>
      )}
    </>
  );
}
