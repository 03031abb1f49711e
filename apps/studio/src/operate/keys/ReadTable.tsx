/** The reads that were served one version of a key. */
import type { KeyRead } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { useState } from 'react';
import { listNewestRuns } from '../../base/backend/last-run.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Button } from '../../base/ui/Button.tsx';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { inputText } from '../../base/text/run-texts.ts';
import { timeText } from '../../base/text/time-text.ts';
import { MomentLink } from './MomentLink.tsx';
import page from '../../base/page/Page.module.css';

const FIRST_ROWS = 8;
const READERS_MAX = 200;

interface ReadTableProps {
  readonly name: Key;
  readonly etag: string;
  readonly reads: readonly KeyRead[];
}

export function ReadTable({ name, etag, reads }: ReadTableProps) {
  const backend = useBackend();
  // Load the readers' inputs, which identify a run to a person better than its id does.
  const { value: readers } = useRequest(['readers', name, etag, reads.length], () =>
    listNewestRuns(backend, { read: `${name}@${etag}`, limit: READERS_MAX }),
  );
  const inputs = new Map(
    readers?.invocations.map((reader) => [reader.invocation, inputText(reader)]),
  );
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
            <th
              style={{ width: `${timeText(reads.at(-1)?.at ?? 0, nowOf(backend)).length + 8}ch` }}
            >
              Read at
            </th>
            <th>By</th>
            <th style={{ width: '22%' }}>Input</th>
            <th style={{ width: 120 }}>Cache</th>
            <th style={{ width: 72 }}>It was</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((read) => (
            <tr key={`${read.invocation} ${read.seq}`} aria-current={read.invocation === run}>
              <td>{timeText(read.at, nowOf(backend), { withMs: true })}</td>
              <td>
                <MomentLink name={name} moment={read} />
              </td>
              <td title={inputs.get(read.invocation)}>
                <code>{inputs.get(read.invocation)}</code>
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
