/** The cards of the lower floors: a cache, the verdict between two of them, and a tile of the store. */
import { Fragment, type ReactNode } from 'react';
import { withPrimes } from '../clock-glyph/Version.tsx';
import { Mark } from '../run/marks/Mark.tsx';
import type { MarkKind } from '../run/marks/mark-shapes.ts';
import type { VerdictWords } from './verdict.ts';
import styles from './Cards.module.css';

/** A longer value is no figure, and gets smaller type. */
const FIGURE_LENGTH_MAX = 8;

export interface ShownValue {
  readonly value: string;
  /** The whole value, if `value` is a part of it. */
  readonly whole?: string | undefined;
  readonly vector?: ReactNode;
}

const Value = ({ value, whole, vector }: ShownValue) => (
  <span className={styles['version']}>
    <b
      title={whole === undefined || whole === value ? value : `${value}\n${whole}`}
      data-long={value.length > FIGURE_LENGTH_MAX || undefined}
    >
      {value}
    </b>
    {vector}
  </span>
);

export interface CacheRow extends ShownValue {
  readonly label: string;
  /** The label is the name of a key. */
  readonly isKey?: boolean | undefined;
  readonly mark?: MarkKind | undefined;
  /** By default only the first row has large figures. */
  readonly isLead?: boolean | undefined;
}

interface CacheCardProps {
  readonly worker: string;
  /** Tells two cards of one worker apart. */
  readonly anchor?: string | undefined;
  readonly isCurrent?: boolean | undefined;
  readonly rows: readonly CacheRow[];
  /** Stands in place of the rows, if there are none. */
  readonly empty?: string | undefined;
  /** Stand at the end of the heading. */
  readonly children?: ReactNode;
}

export function CacheCard({
  worker,
  anchor = worker,
  isCurrent,
  rows,
  empty,
  children,
}: CacheCardProps) {
  return (
    <div
      className={styles['cache']}
      data-anchor={`cache-${anchor}`}
      data-current={isCurrent || undefined}
      data-testid={`cache-${worker}`}
    >
      <div className={styles['title']}>
        <b>Cache of {worker}</b> {children}
      </div>
      {rows.length === 0 && <p data-empty>{empty}</p>}
      {rows.map(({ label, isKey, mark, isLead, ...shown }, at) => (
        <p key={at} data-lead={(isLead ?? at === 0) || undefined}>
          <span className={styles['label']}>
            {mark !== undefined && <Mark kind={mark} size={13} />}
            <span className="ellipsis" title={label}>
              {isKey ? <code>{label}</code> : label}
            </span>
          </span>{' '}
          <Value {...shown} />
        </p>
      ))}
    </div>
  );
}

interface VerdictProps {
  readonly words: VerdictWords;
  /** The two versions, where no card on either side has them. */
  readonly versions?: readonly (ShownValue & { readonly name: string })[] | undefined;
}

export function Verdict({ words: { tone, title, sentences }, versions }: VerdictProps) {
  return (
    <div
      className={styles['verdict']}
      data-tone={tone}
      data-flanked={versions === undefined || undefined}
      data-testid="step-verdict"
    >
      {versions !== undefined && (
        <dl>
          {versions.map(({ name, ...shown }, at) => (
            <Fragment key={at}>
              <dt className="ellipsis" title={name}>
                {name}
              </dt>
              <dd>
                <Value {...shown} />
              </dd>
            </Fragment>
          ))}
        </dl>
      )}
      <p>
        <b>{title}</b>{' '}
        {sentences.map((sentence) => (
          <span key={sentence}>{withPrimes(sentence)} </span>
        ))}
      </p>
    </div>
  );
}

interface StoreTileProps {
  /** The key, or the replica. */
  readonly name: string;
  /** Replaces the name. */
  readonly title?: ReactNode;
  readonly note?: ReactNode;
  readonly tone?: 'bad' | 'now' | undefined;
  /** Several are siblings. */
  readonly values: readonly ShownValue[];
}

export function StoreTile({ name, title, note, tone, values }: StoreTileProps) {
  return (
    <div
      className={styles['tile']}
      data-anchor={`store store-${name.replaceAll(/\s/gu, '_')}`}
      data-tone={tone}
      data-testid={`stored-${name}`}
    >
      <p>
        <span className="ellipsis" title={name}>
          {title ?? <code>{name}</code>}
        </span>{' '}
        {Boolean(note) && <span>{note}</span>}
      </p>{' '}
      <div>
        {values.map((shown, at) => (
          <Value key={at} {...shown} />
        ))}
      </div>
    </div>
  );
}
