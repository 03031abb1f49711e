/** A run's session as a card: its read set, its dependencies and its writes. */
import { type ReactNode, useState } from 'react';
import type { SessionEntry, SessionPart } from './session-entries.ts';
import { SessionMark } from './SessionMark.tsx';
import styles from './Session.module.css';

const ROWS_MAX = 4;
const PARTS: readonly SessionPart[] = ['Read set', 'Dependencies', 'Writes'];

interface SessionCardProps {
  readonly title: string;
  readonly detail: string;
  readonly entries: readonly SessionEntry[];
  /** Those from which the current read takes its need. They come first. */
  readonly binding: readonly SessionEntry[];
  /** Stands at the end of an entry's row. */
  readonly renderEnd: (entry: SessionEntry) => ReactNode;
  readonly onFollow?: ((key: string) => void) | undefined;
}

export function SessionCard({
  title,
  detail,
  entries,
  binding,
  renderEnd,
  onFollow,
}: SessionCardProps) {
  const [isWhole, setWhole] = useState(false);
  const parts = [...new Set([...binding.map(({ part }) => part), ...PARTS])].map((part) =>
    [...new Set([...binding, ...entries])].filter((one) => one.part === part),
  );
  // Each part keeps its first row, so that none seems to be empty.
  const firsts = parts.flatMap((rows) => rows.slice(0, 1));
  const kept = [...new Set([...firsts, ...parts.flat()])].slice(0, isWhole ? undefined : ROWS_MAX);
  const isCounted = entries.length > ROWS_MAX;
  return (
    <section
      className={styles['session']}
      aria-label={title}
      data-anchor="session"
      data-testid="session"
    >
      <header>
        <SessionMark /> <b>{title}</b> <span>{detail}</span>
      </header>
      {entries.length === 0 && <p>Nothing to carry</p>}
      <ul tabIndex={isWhole ? 0 : undefined}>
        {parts.flatMap((rows) =>
          rows
            .filter((row) => kept.includes(row))
            .map((entry, at) => (
              <li
                key={`${entry.part} ${entry.key}`}
                data-binds={binding.includes(entry) || undefined}
              >
                <span>
                  <span className={at === 0 ? undefined : 'visually-hidden'}>{entry.part}</span>{' '}
                  {at === 0 && isCounted && <small>{rows.length}</small>}
                </span>{' '}
                {onFollow ? (
                  <button
                    type="button"
                    className="ellipsis"
                    title={`Follow ${entry.key}`}
                    onClick={() => onFollow(entry.key)}
                  >
                    <code>{entry.key}</code>
                  </button>
                ) : (
                  <code className="ellipsis" title={entry.key}>
                    {entry.key}
                  </code>
                )}{' '}
                <span>{renderEnd(entry)}</span>
              </li>
            )),
        )}
      </ul>
      {isCounted && (
        <button type="button" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? 'Fewer' : `${entries.length - ROWS_MAX} more`}
        </button>
      )}
    </section>
  );
}
