/** The rows of one group of a version's reach, newest first. */
import type { Reach, ReachRow } from '@stormglass/contract';
import { Download, EyeOff } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { keyAddress, listedRunAddress } from '../../base/address/addresses.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { cutText, wholeText } from '../../base/run/compare/difference-text.ts';
import { timeText } from '../../base/text/time-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import { saveFile } from '../../base/ui/save-file.ts';
import styles from './Reach.module.css';
import { type Group, idOfGroup, labelOf, responsesText } from './reach-view.ts';

const ROWS_AT_FIRST = 20;
const HEADS = {
  run: ['Run', 'Its input', 'Because of', 'Status'],
  key: ['Key', 'Its value', 'Written by', ''],
  request: ['The run had read', 'Its value', 'Sent by', 'Response'],
};

type Run = Extract<ReachRow, { kind: 'run' }>;

function Value({ json }: { readonly json: string | undefined }) {
  let value: unknown = json && `${json}…`;
  try {
    value = JSON.parse(json ?? '');
  } catch {
    // A preview may be cut, and is then shown as it is.
  }
  const members =
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value)
      : [];
  if (members.length === 0)
    return json === undefined ? null : <b title={json}>{cutText(wholeText(value), 40)}</b>;
  return members.slice(0, 3).map(([name, member]) => (
    <span key={name} title={json}>
      {cutText(name)} <b>{cutText(wholeText(member), 20)}</b>
    </span>
  ));
}

const KeyLink = ({ name, etag }: { readonly name: string; readonly etag: string | undefined }) => (
  <Link href={keyAddress(name, etag)} title={name}>
    <code>{cutText(name, 24)}</code>
  </Link>
);

interface ReachRowsProps {
  readonly reach: Reach;
  readonly group: Group;
  /** Absent if the group cannot be skipped. */
  readonly onSkip: (() => void) | undefined;
}

export function ReachRows({ reach, group, onSkip }: ReachRowsProps) {
  const now = nowOf(useBackend());
  const [count, setCount] = useState(ROWS_AT_FIRST);
  const rows = reach.rows
    .filter((row) => idOfGroup(row) === idOfGroup(group))
    .toSorted((a, b) => (b.at ?? '').localeCompare(a.at ?? ''));
  const runs = new Map(
    reach.rows.flatMap((row) => (row.kind === 'run' ? [[row.invocation, row] as const] : [])),
  );
  const previews = new Map(
    [reach.origin, ...reach.rows.filter((row) => row.kind === 'key')].map(
      ({ key, etag, preview }) => [`${etag} ${key}`, preview],
    ),
  );
  const runLink = (invocation: string | undefined): ReactNode => {
    const run = runs.get(invocation);
    if (invocation === undefined || run === undefined)
      return invocation === undefined ? 'no run' : <code>…{invocation.slice(-7)}</code>;
    return (
      <Link href={listedRunAddress({ invocation, [run.target]: run.group })} title={invocation}>
        {run.group} <code>…{invocation.slice(-7)}</code>
      </Link>
    );
  };
  const viaOf = ({ via }: Run): ReactNode =>
    via.key === undefined ? runLink(via.invocation) : <KeyLink name={via.key} etag={via.etag} />;
  const cellsOf = (row: ReachRow): readonly ReactNode[] => {
    if (row.kind === 'run')
      return [
        runLink(row.invocation),
        <Value key="value" json={JSON.stringify(row.arguments)} />,
        viaOf(row),
        row.status,
      ];
    if (row.kind === 'key')
      return [
        <KeyLink key="key" name={row.key} etag={row.etag} />,
        <Value key="value" json={row.preview} />,
        runLink(row.invocation),
        null,
      ];
    const run = runs.get(row.invocation);
    const response = (
      <span data-doubt={row.delivery === 'unknown' || undefined} title={row.url}>
        {responsesText(row)}
      </span>
    );
    return [
      run && viaOf(run),
      <Value key="value" json={previews.get(`${run?.via.etag} ${run?.via.key}`)} />,
      runLink(row.invocation),
      response,
    ];
  };
  const exportRows = (): void =>
    saveFile(
      `reach-step-${group.step}.jsonl`,
      rows.map((row) => `${JSON.stringify(row)}\n`).join(''),
      'application/x-ndjson',
    );
  return (
    <section className={styles['rows']} aria-label="Rows" data-testid="reach-rows">
      <header>
        <h3>
          {group.count.toLocaleString('en')} {group.kind}
          {group.count === 1 ? '' : 's'} at step {group.step}
        </h3>
        <small>
          <code>{group.kind === 'request' ? group.group : labelOf(group)}</code>
          {group.kind === 'request' && '. A repeat with the same idempotency key counts once.'}
        </small>
        {onSkip && (
          <Button size="small" onPress={onSkip}>
            <EyeOff size={14} aria-hidden /> Do not follow
          </Button>
        )}
        <Button size="small" onPress={exportRows}>
          <Download size={14} aria-hidden /> Export these rows
        </Button>
      </header>
      <ul>
        <li aria-hidden data-part="head">
          {[...HEADS[group.kind], 'At'].map((head) => (
            <span key={head}>{head}</span>
          ))}
        </li>
        {rows.slice(0, count).map((row, at) => (
          <li key={`${row.invocation} ${at}`}>
            {cellsOf(row).map((cell, column) => (
              <span key={HEADS[group.kind][column]}>{cell}</span>
            ))}
            <time>{row.at && timeText(row.at, now)}</time>
          </li>
        ))}
      </ul>
      {rows.length > count && (
        <footer>
          <Button variant="link" onPress={() => setCount(5 * count)}>
            {(rows.length - count).toLocaleString('en')} more
          </Button>
        </footer>
      )}
    </section>
  );
}
