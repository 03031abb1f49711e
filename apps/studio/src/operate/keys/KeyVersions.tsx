/** The table of a key's versions, and the places that hold it. A row opens its stored version. */
import type { KeyHistory, KeyVersion } from '@stormglass/contract';
import { Link } from 'wouter';
import { keyAddress, whyAddress } from '../../base/address/addresses.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { captionOf } from '../../base/clock-glyph/vector-order.ts';
import { type VersionRow, VersionTable } from '../../base/clock-glyph/VersionTable.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { shortValue } from '../../base/text/short-value.ts';
import { timeText } from '../../base/text/time-text.ts';
import { holdersOf, isBeforeRewrite, REWRITTEN, type KeyRow } from './key-rows.ts';
import { MomentLink } from './MomentLink.tsx';
import { Lost } from '../../base/clock-glyph/join-groups.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Keys.module.css';

function Reads({ entry }: { readonly entry: KeyVersion | undefined }) {
  const stale = entry?.reads.filter((read) => read.stale).length ?? 0;
  if (entry === undefined || entry.reads.length === 0) return null;
  return (
    <>
      {countText(entry.reads.length, 'read')}{' '}
      {stale > 0 && (
        <span className={page['badge']} data-tone="warning">
          {stale} stale
        </span>
      )}
    </>
  );
}

interface KeyVersionsProps {
  readonly name: string;
  /** Newest first. The rows of one group are concurrent. */
  readonly groups: readonly (readonly KeyRow[])[];
  readonly chosen: KeyVersion | undefined;
}

export function KeyVersions({ name, groups, chosen }: KeyVersionsProps) {
  const backend = useBackend();
  const rowOf = (row: KeyRow): VersionRow => {
    const { entry, preview, at, by, write } = row;
    const text = entry?.siblings === 0 ? 'deleted' : shortValue(preview ?? '…');
    const open = () => changeQuery({ version: entry?.etag, run: undefined });
    return {
      version: row.version,
      writer: row.writer,
      isSelected: entry !== undefined && entry === chosen,
      value:
        entry === undefined ? (
          <del title="A later timestamp was already stored">{text}</del>
        ) : (
          <button type="button" className={styles['open']} title={preview} onClick={open}>
            {text}
          </button>
        ),
      details: [
        <>
          {write?.read &&
            `read ${write.read.etag === undefined ? 'none' : shortValue(write.read.preview ?? 'it')}`}{' '}
          {write?.lost === true && <Lost />}{' '}
          {write?.lostUpdate && write.invocation && (
            <Link href={whyAddress(write.invocation, name)}>missed a write</Link>
          )}
        </>,
        by?.invocation !== undefined && (
          <MomentLink key="by" name={name} moment={{ ...by, invocation: by.invocation }} isShort />
        ),
        <Reads key="reads" entry={entry} />,
        timeText(at, nowOf(backend)),
      ],
    };
  };
  return (
    <VersionTable
      title={`Versions of ${name}`}
      isList
      hasLegend
      headings={['', 'By', 'Got by', 'At']}
      groups={groups.map((rows, at) => ({
        divider: isBeforeRewrite(groups, at) ? REWRITTEN : undefined,
        rows: rows.map(rowOf),
        ...(rows.length > 1 && {
          kind: 'compared',
          caption: captionOf(rows.map(({ version }) => ({ name: '', version }))),
        }),
      }))}
    />
  );
}

export function KeyHolders({ history }: { readonly history: KeyHistory }) {
  const { key, silent = [] } = history;
  const holders = holdersOf(history);
  if (holders.length + silent.length === 0) return null;
  return (
    <section className={styles['box']} aria-label="Who holds which">
      <h3 className={page['heading']}>Who holds which</h3>
      {holders.map(({ name, entry, etag, state, isBehind }) => (
        <p key={name} className={styles['holder']}>
          <b>{name}</b>
          <code className="ellipsis" title={entry?.preview}>
            {(entry?.siblings ?? 0) > 1
              ? `${entry?.siblings} values`
              : entry?.preview && shortValue(entry.preview)}
          </code>
          <Link href={keyAddress(key, etag)} replace data-behind={isBehind || undefined}>
            {state}
          </Link>
        </p>
      ))}
      {silent.length > 0 ? (
        <p className={page['quiet']}>Too busy to answer: {silent.join(', ')}.</p>
      ) : (
        holders.every(({ isStore }) => isStore) && (
          <p className={page['quiet']}>No cache holds it.</p>
        )
      )}
    </section>
  );
}
