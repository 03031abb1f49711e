/** The chosen version of a key: who wrote it, its values, and who was served it. */
import { type KeyVersion, VALUE_PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { countText } from '../../base/text/format-amount.ts';
import { Mark } from '../../base/ui/Mark.tsx';
import { reachAddress } from '../../base/address/addresses.ts';
import { timeText } from '../../base/text/time-text.ts';
import { ExpiryBadge } from './ExpiryBadge.tsx';
import { MomentLink } from './MomentLink.tsx';
import { ReadTable } from './ReadTable.tsx';
import page from '../../base/page/Page.module.css';
import { ValueText } from '../../base/ui/ValueText.tsx';
import styles from './Keys.module.css';

interface VersionProps {
  readonly name: Key;
  readonly entry: KeyVersion;
  /** The key holds a counter, set, map or maximum, which changes by merging. */
  readonly isMerged?: boolean;
}

function Writer({ name, entry, isMerged }: VersionProps) {
  const { invocation, unrecorded, siblings } = entry;
  if (unrecorded === true && isMerged === true && siblings > 0)
    return 'first seen; joined from replicas, or its merge is not in the history';
  if (unrecorded === true)
    return siblings === 0 ? 'found absent' : 'first seen; its write is not in the history';
  if (entry.expired === true) return siblings === 0 ? 'expired' : 'left when another value expired';
  // Each value names its own writer below.
  if (siblings > 1 && entry.values?.every((value) => value.invocation !== undefined) === true)
    return null;
  const verb = siblings === 0 ? 'deleted' : isMerged === true ? 'merged' : 'written';
  if (invocation === undefined) return `${verb} over HTTP`;
  return (
    <>
      {verb} by <MomentLink name={name} moment={{ ...entry, invocation }} />
    </>
  );
}

function Preview({ text }: { readonly text: string | undefined }) {
  if (text === undefined) return <p className={page['quiet']}>Its value was not recorded.</p>;
  return (
    <pre className={styles['value']}>
      <ValueText json={text} ending={text.length >= VALUE_PREVIEW_LENGTH_MAX ? '…' : ''} />
    </pre>
  );
}

function Values({ name, entry: { siblings, values, preview } }: VersionProps) {
  if (siblings === 0) return null;
  if (values === undefined) return <Preview text={preview} />;
  return (
    <div className={styles['siblings']}>
      {values.map((sibling, index) => (
        <figure key={`${sibling.writer} ${sibling.timestamp}`}>
          <Preview text={sibling.preview} />
          {sibling.invocation !== undefined && (
            <p className={styles['caption']}>
              by <MomentLink name={name} moment={{ ...sibling, invocation: sibling.invocation }} />
            </p>
          )}
          {index === 0 && <p className={styles['caption']}>what get returns</p>}
        </figure>
      ))}
    </div>
  );
}

interface VersionCardProps extends VersionProps {
  /** When the next version was stored (ISO 8601). */
  readonly replacedAt: string | undefined;
  readonly isChosen: boolean;
  readonly isStaleOnly: boolean;
}

export function VersionCard(props: VersionCardProps) {
  const { name, entry, replacedAt, isChosen, isStaleOnly, isMerged = false } = props;
  const backend = useBackend();
  const { reads, siblings, readsOmitted = false } = entry;
  const card = useRef<HTMLElement>(null);
  const [isOpen, setOpen] = useState(false);
  const stale = reads.filter((read) => read.stale);
  useEffect(() => {
    if (!isChosen) return;
    card.current?.focus({ preventScroll: true });
    card.current?.scrollIntoView({ block: 'nearest' });
  }, [isChosen]);
  const opensItself = isChosen || isStaleOnly;
  return (
    <section
      aria-label="The chosen version"
      ref={card}
      tabIndex={-1}
      className={styles['box']}
      aria-current={isChosen}
      data-testid="key-version"
    >
      <div className={page['line']}>
        <strong className={page['marked']}>
          <Mark
            kind={
              siblings > 1 ? 'siblings' : siblings === 0 ? 'left' : isMerged ? 'merge' : 'write'
            }
          />
          {timeText(entry.at, nowOf(backend), { withMs: true })}
        </strong>
        <span className={styles['writer']}>
          <Writer name={name} entry={entry} isMerged={isMerged} />
        </span>
        {siblings === 1 && replacedAt === undefined && <ExpiryBadge expiresAt={entry.expiresAt} />}
        {siblings > 1 && <span className={page['badge']}>{siblings} concurrent values</span>}
      </div>
      <Values name={name} entry={entry} />
      <p className={page['line']}>
        <Link href={reachAddress(name, entry.etag)}>What did it reach?</Link>
      </p>
      {reads.length === 0 && !readsOmitted ? (
        <p className={page['quiet']}>No recorded read.</p>
      ) : (
        <details
          open={opensItself}
          className={styles['reads']}
          onToggle={(event) => setOpen(event.currentTarget.open)}
        >
          <summary>
            {readsOmitted && 'At least '}
            {countText(reads.length, 'read')}{' '}
            {stale.length > 0 && (
              <span className={page['badge']} data-tone="warning">
                {stale.length} stale
              </span>
            )}
          </summary>
          {stale.length > 0 && (
            <p className={page['quiet']}>
              Stale: served when the store had a newer version
              {replacedAt !== undefined &&
                `, stored at ${timeText(replacedAt, nowOf(backend), { withMs: true })}`}
              .
            </p>
          )}
          {(isOpen || opensItself) && (
            <ReadTable etag={entry.etag} name={name} reads={isStaleOnly ? stale : reads} />
          )}
        </details>
      )}
    </section>
  );
}
