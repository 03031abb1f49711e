/** The head of a key's page: its value in the store, and the updates that it lost. */
import type { KeyDetail, KeyHistory } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { writtenText } from '../../base/run/marks/written-text.ts';
import { runsAddress } from '../../base/address/addresses.ts';
import { ExpiryBadge } from './ExpiryBadge.tsx';
import { lostUpdateRemedy } from '../../base/text/levels.ts';
import { lostUpdatesText } from './key-rows.ts';
import page from '../../base/page/Page.module.css';
import { ValueText } from '../../base/ui/ValueText.tsx';
import styles from './Keys.module.css';

const SHOWN_LENGTH_MAX = 20_000;

interface ValueProps {
  readonly value: unknown;
  readonly caption: string;
  readonly expiresAt: string | undefined;
}

function Value({ value, caption, expiresAt }: ValueProps) {
  const text = JSON.stringify(value, undefined, 2) ?? 'nothing';
  return (
    <figure>
      <figcaption className={styles['caption']}>
        <span>
          {caption} <ExpiryBadge expiresAt={expiresAt} />
        </span>
        <CopyButton text={text} label="Copy the value" />
      </figcaption>
      <pre className={styles['value']} tabIndex={0}>
        <ValueText json={text} lengthMax={SHOWN_LENGTH_MAX} />
      </pre>
    </figure>
  );
}

/** The longest value that the heading shows. */
const HEADING_LENGTH_MAX = 32;

interface KeyNowProps {
  readonly name: string;
  /** `undefined` while it loads, and without `detail` if the key is absent. */
  readonly now: { readonly detail?: KeyDetail } | undefined;
  readonly updates: KeyHistory['updates'];
  /** Links and buttons. */
  readonly children: ReactNode;
}

export function KeyNow({ name, now, updates, children }: KeyNowProps) {
  const backend = useBackend();
  const detail = now?.detail;
  const siblings = detail?.siblings ?? [];
  const text = detail === undefined ? 'absent' : (JSON.stringify(detail.value) ?? 'nothing');
  const fitsHeading = text.length <= HEADING_LENGTH_MAX;
  const isShort = siblings.length <= 1 && fitsHeading;
  const kind =
    detail?.kind === 'register' ? 'register' : `${detail?.kind}, changed only by merging`;
  const lost = lostUpdatesText(updates);
  return (
    <section className={page['stack']} aria-label="Value now">
      <div className={styles['head']}>
        <h2>
          <code>{name}</code>
          {now !== undefined && fitsHeading && (
            <>
              {' '}
              <span>is</span> {text}
            </>
          )}
          {siblings.length > 1 && (
            <span>
              {fitsHeading ? ', one of' : ' has'} {siblings.length} concurrent values
            </span>
          )}
        </h2>
        {lost !== undefined && (
          <Link
            href={runsAddress({ wrote: name, 'lost-update': 'true' })}
            className={styles['lost'] ?? ''}
          >
            {lost}
          </Link>
        )}
      </div>
      {lost !== undefined && <p className={page['quiet']}>{lostUpdateRemedy}</p>}
      {siblings.length > 1 && (
        <div className={styles['siblings']}>
          {siblings.map(({ value, writer, timestamp, expiresAt }) => (
            <Value
              key={`${writer} ${timestamp}`}
              value={value}
              expiresAt={expiresAt}
              caption={writtenText({ writer, timestamp }, nowOf(backend))}
            />
          ))}
        </div>
      )}
      {detail !== undefined && siblings.length <= 1 && !isShort && (
        <Value value={detail.value} expiresAt={detail.expiresAt} caption={kind} />
      )}
      <div className={page['line']}>
        {detail !== undefined && isShort && (
          <>
            <span className={page['quiet']}>{kind}</span>
            <ExpiryBadge expiresAt={detail.expiresAt} />
            <CopyButton text={text} label="Copy the value" />
          </>
        )}
        <span className={page['grow']} />
        {children}
      </div>
    </section>
  );
}
