/** The picture on a key's page: its writes or a counter's shares, and the places that hold it. */
import type { KeyDetail, KeyHistory, KeyWrite } from '@stormglass/contract';
import { useMemo } from 'react';
import { Link } from 'wouter';
import { keyAddress, whyAddress } from '../../base/address/addresses.ts';
import { legendOf } from '../../base/clock-glyph/clock-entries.ts';
import { CounterShares } from '../../base/clock-glyph/CounterShares.tsx';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { type PictureWrite, VersionPicture } from '../../base/clock-glyph/VersionPicture.tsx';
import { shortId } from '../../base/text/run-texts.ts';
import { shortValue } from '../../base/text/short-value.ts';
import { cardsOf, holdersOf, type KeyCard } from './key-picture.ts';
import { MomentLink } from './MomentLink.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Keys.module.css';

function Note({ name, write }: { readonly name: string; readonly write: KeyWrite }) {
  const { read, lostUpdate, invocation } = write;
  const value = read?.etag === undefined ? 'none' : shortValue(read.preview ?? 'it');
  return (
    <>
      {read === undefined ? 'did not read it' : `read ${value}`}
      {lostUpdate !== undefined && invocation !== undefined && (
        <p>
          <Link href={whyAddress(invocation, name)}>Lost update</Link>:{' '}
          <span className={styles['missed']}>
            missed {lostUpdate.other === undefined ? 'a write' : `run ${shortId(lostUpdate.other)}`}
          </span>
        </p>
      )}
    </>
  );
}

function pictureWriteOf(
  { key, versions }: KeyHistory,
  { id, version, writer, preview, write }: KeyCard,
): PictureWrite {
  const isDelete = versions.some(({ etag, siblings }) => etag === id && siblings === 0);
  const card = {
    id,
    version,
    writer,
    value: isDelete ? 'deleted' : preview && shortValue(preview),
  };
  if (write === undefined) return { ...card, by: 'an earlier write' };
  const { invocation, worker, read, lostUpdate } = write;
  if (invocation === undefined) return { ...card, by: 'without a run' };
  return {
    ...card,
    writer: worker,
    read: read?.version,
    isLost: lostUpdate !== undefined,
    by: (
      <>
        <MomentLink name={key} moment={{ ...write, invocation }} isShort />
        {worker !== undefined && ` on ${worker}`}
      </>
    ),
    note: <Note name={key} write={write} />,
  };
}

function explanationOf(writes: readonly PictureWrite[]): string {
  const vectors = writes.map(({ version }) => version).filter((version) => !isTagged(version));
  return vectors.length === 0
    ? 'An arrow leads from the value that a run read to its write. @ names one write, and the latest wins.'
    : `An arrow leads to a write that saw the one before. A write’s own entry is strong, and @ names it. The columns below compare the vectors. ${legendOf(vectors)}`;
}

interface KeyPictureProps {
  readonly history: KeyHistory;
  readonly detail: KeyDetail | undefined;
  /** The etag of the version that the address names. */
  readonly chosen: string | undefined;
}

export function KeyPicture({ history, detail, chosen }: KeyPictureProps) {
  const { key, silent = [] } = history;
  const isRegister = (detail?.kind ?? 'register') === 'register';
  const writes = useMemo(
    () => (isRegister ? cardsOf(history).map((card) => pictureWriteOf(history, card)) : []),
    [history, isRegister],
  );
  const holders = holdersOf(history).map(({ entry, etag, state, ...holder }) => ({
    ...holder,
    value:
      (entry?.siblings ?? 0) > 1
        ? `${entry?.siblings} values`
        : entry?.preview && shortValue(entry.preview),
    state: (
      <Link href={keyAddress(key, etag)} replace>
        {state}
      </Link>
    ),
  }));
  if (writes.length + holders.length + silent.length === 0) return null;
  const selected =
    writes.find(({ id }) => id === chosen) ?? writes.findLast(({ isLost }) => isLost);
  return (
    <section
      className={styles['picture']}
      aria-label="Picture of its versions"
      data-merged={!isRegister}
    >
      {detail?.shares !== undefined && (
        <div className={page['stack']}>
          <h3 className={page['heading']}>Its shares</h3>
          <CounterShares shares={detail.shares} />
          <p className={page['quiet']}>
            Each worker adds only to its own share, so no update is lost.
          </p>
        </div>
      )}
      <div className={page['stack']}>
        {writes.length > 1 && <p className={page['quiet']}>{explanationOf(writes)}</p>}
        <VersionPicture writes={writes} holders={holders} selected={selected?.id} />
        {silent.length > 0 ? (
          <p className={page['quiet']}>Too busy to answer: {silent.join(', ')}.</p>
        ) : (
          holders.every(({ isStore }) => isStore) && (
            <p className={page['quiet']}>No cache holds it.</p>
          )
        )}
      </div>
    </section>
  );
}
