/** The current state of a key: its stored value, and the version that each place holds. */
import { compareVersions, type KeyDetail, type KeyHistory } from '@stormglass/contract';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../backend/backend.ts';
import { ClockGlyph } from '../clock-glyph/ClockGlyph.tsx';
import { orderingWords } from '../clock-glyph/clock-entries.ts';
import { CopyButton } from '../ui/CopyButton.tsx';
import { writtenText } from '../run/marks/written-text.ts';
import { keyAddress } from '../address/addresses.ts';
import { ExpiryBadge } from './ExpiryBadge.tsx';
import page from '../page/Page.module.css';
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
        {text.slice(0, SHOWN_LENGTH_MAX)}
        {text.length > SHOWN_LENGTH_MAX && '\n… Copy it to get the rest.'}
      </pre>
    </figure>
  );
}

export function ValueNow({ detail }: { readonly detail: KeyDetail | undefined }) {
  const backend = useBackend();
  const siblings = detail?.siblings ?? [];
  return (
    <section className={styles['box']} aria-label="Value now">
      <h3 className={page['heading']}>
        {siblings.length > 1 ? `${siblings.length} concurrent values now` : 'Value now'}
      </h3>
      {detail === undefined ? (
        <p className={page['quiet']}>The key is absent from the store.</p>
      ) : siblings.length > 1 ? (
        siblings.map(({ value, writer, timestamp, expiresAt }) => (
          <Value
            key={`${writer} ${timestamp}`}
            value={value}
            expiresAt={expiresAt}
            caption={writtenText({ writer, timestamp }, nowOf(backend))}
          />
        ))
      ) : (
        <Value
          value={detail.value}
          expiresAt={detail.expiresAt}
          caption={
            detail.kind === 'register' ? 'register' : `${detail.kind}, changed only by merging`
          }
        />
      )}
    </section>
  );
}

const isStorage = (place: string): boolean => place.startsWith('s');

export function Holders({ history }: { readonly history: KeyHistory }) {
  const { key, held, silent = [] } = history;
  const stored = held.find(({ place }) => isStorage(place));
  return (
    <section className={styles['box']} aria-label="Who holds what now">
      <h3 className={page['heading']}>Who holds what now</h3>
      {held.map(({ place, etag, version }) => (
        <p key={place} className={page['line']}>
          <span className={styles['place']}>
            {isStorage(place) ? 'store' : 'cache'} {place}
          </span>
          <span className={page['grow']}>
            <ClockGlyph version={version} />
          </span>
          <Link href={keyAddress(key, etag)} replace>
            {stored === undefined
              ? 'show'
              : etag === stored.etag
                ? 'newest'
                : orderingWords[compareVersions(version, stored.version)].words}
          </Link>
        </p>
      ))}
      {silent.length > 0 ? (
        <p className={page['quiet']}>Too busy to answer: {silent.join(', ')}.</p>
      ) : (
        held.every(({ place }) => isStorage(place)) && (
          <p className={page['quiet']}>No cache holds it.</p>
        )
      )}
    </section>
  );
}
