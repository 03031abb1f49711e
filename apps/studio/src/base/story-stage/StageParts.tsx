/** The parts of the stage: a function's card, a cache, a tile of the store, and a message. */
import { ChevronRight } from 'lucide-react';
import { type CSSProperties, Fragment } from 'react';
import { Siblings } from '../clock-glyph/Copy.tsx';
import { FittedVector } from '../clock-glyph/FittedVector.tsx';
import { RunBadge, StateTag } from '../step-picture/Tags.tsx';
import { Mark } from '../ui/Mark.tsx';
import {
  type CardFrame,
  COMMIT_LABEL,
  linesAround,
  messageWidthEmOf,
  type StageCopy,
  type StageLine,
  type StageMessage,
  type StageTile,
} from './stage-frame.ts';
import type { PlacedCard, StageColumn } from './stage-layout.ts';
import styles from './FixedStage.module.css';

/** A longer value is no figure, and gets smaller type. */
const FIGURE_LENGTH_MAX = 4;

function Line({ line, isHere }: { readonly line: StageLine; readonly isHere: boolean }) {
  const { pieces, status, mark, value, was } = line;
  return (
    <div className={styles['line']} data-status={status} aria-current={isHere ? 'step' : undefined}>
      <code>
        {pieces.map(([text, kind], at) => (
          <Fragment key={at}>
            <span data-kind={kind}>{text}</span>{' '}
          </Fragment>
        ))}
      </code>{' '}
      <span>
        {was !== undefined && <del>{was}</del>} {status === 'asked' && <b data-asked>?</b>}
        {status === 'done' && (
          <b
            data-mark={mark}
            data-bare={value === undefined || undefined}
            data-differs={was !== undefined || undefined}
          >
            {mark !== undefined && <Mark kind={mark} isSpoken />}
            {value}
          </b>
        )}
      </span>
    </div>
  );
}

interface FunctionCardProps {
  readonly card: PlacedCard;
  readonly frame: CardFrame | undefined;
  readonly isFolded: boolean;
  /** A line leads from this card to the store, for the write that is being shown. */
  readonly isCommitting: boolean;
}

export function FunctionCard({ card, frame, isFolded, isCommitting }: FunctionCardProps) {
  const { id, person, look, name, worker, shownLines, entry } = card;
  const lines = frame ? linesAround(frame, shownLines) : [];
  const title = `${name} on ${worker}`;
  return (
    <div
      className={styles['card']}
      role="group"
      aria-label={`${person}: ${title}`}
      data-anchor={id}
      data-node={id}
      data-place={id}
      data-absent={frame === undefined || undefined}
      data-current={frame?.isCurrent || undefined}
      data-lines={shownLines}
      data-commits={isCommitting || undefined}
      data-testid="step-code"
    >
      {entry && <ChevronRight data-entry={entry} aria-hidden />}
      <div className={styles['head']}>
        <RunBadge index={look} name={person} />{' '}
        <span className="ellipsis" title={title}>
          {frame?.state || isFolded ? name : title}
        </span>{' '}
        {frame?.state && <StateTag {...frame.state} />}
      </div>
      {lines.map((line, at) => (
        <Line
          key={at}
          line={line}
          isHere={!!frame?.isCurrent && line === frame.lines[frame.focus]}
        />
      ))}
    </div>
  );
}

const Value = ({ value }: StageCopy) => (
  <b title={value} data-long={value.length > FIGURE_LENGTH_MAX || undefined}>
    {value}
  </b>
);

interface CacheProps {
  readonly column: StageColumn;
  readonly copies: ReadonlyMap<string, StageCopy> | undefined;
  readonly isDead: boolean;
}

export function Cache({ column: { worker, keys }, copies, isDead }: CacheProps) {
  const held = [...(copies?.values() ?? [])];
  return (
    <div
      className={styles['cache']}
      data-place={`cache-${worker}`}
      data-dead={isDead || undefined}
      data-testid={`cache-${worker}`}
    >
      <i data-workers={worker} />
      <div className={styles['title']}>
        <b className="ellipsis">Cache of {worker}</b>{' '}
        {held.some(({ isStale }) => isStale) && <StateTag text="stale" tone="warn" />}
        {held.length === 0 && <span>{isDead ? 'gone' : 'empty'}</span>}
      </div>
      {keys.map((key) => {
        const copy = copies?.get(key);
        return (
          <div
            key={key}
            className={styles['copy']}
            data-held={copy !== undefined || undefined}
            data-stale={copy?.isStale || undefined}
            data-vector-room
          >
            {copy && (
              <>
                <p>
                  <code title={key}>{key}</code> <Value {...copy} />
                </p>{' '}
                {copy.version && <FittedVector {...copy.version} isInline />}
              </>
            )}
          </div>
        );
      })}
    </div>
  );
}

export function Tile({
  name,
  tile,
}: {
  readonly name: string;
  readonly tile: StageTile | undefined;
}) {
  const { version, note, isCurrent } = tile ?? {};
  return (
    <div
      className={styles['tile']}
      data-place={`stored-${name}`}
      data-absent={tile === undefined || undefined}
      data-current={isCurrent || undefined}
      data-testid={`stored-${name}`}
      data-vector-room
    >
      <p>
        <code title={name}>{name}</code> {note !== undefined && <span>{note}</span>}{' '}
        {tile && version?.shares === undefined && <Value {...tile} />}
      </p>{' '}
      {version && (
        <div>
          <FittedVector {...version} isInline /> <Siblings count={version.siblings} isShort />
        </div>
      )}
    </div>
  );
}

interface MessageProps {
  readonly message: StageMessage;
  /** The width of its column, or `Infinity` where it may take two rows. */
  readonly roomEm: number;
  /** Set while the message travels. */
  readonly timing?: CSSProperties | undefined;
}

export function Message({ message, roomEm, timing }: MessageProps) {
  const { key, value, mark, to, isHeld } = message;
  const isCommit = to === 'store';
  return (
    <b
      className={styles['message']}
      style={timing}
      title={isCommit ? `The scheduler commits ${key}` : `${key}, from the store to the cache`}
      data-commit={isCommit || undefined}
      data-mark={mark}
      data-to={timing && to}
      data-held={isHeld || undefined}
      data-testid="message"
    >
      {isHeld ? <small>waiting:</small> : <Mark kind={mark} />}{' '}
      <span className="ellipsis">{value}</span>{' '}
      {isCommit && messageWidthEmOf(message) <= roomEm && <small>{COMMIT_LABEL}</small>}
    </b>
  );
}
