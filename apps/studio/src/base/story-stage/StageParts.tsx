/** The parts of the stage: a function's card, a message, and the contents of the shared caches and tiles. */
import { ChevronRight } from 'lucide-react';
import { type CSSProperties, Fragment } from 'react';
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
import { CacheCard, type ShownCopy, StoreTile } from '../caches-and-store/Cards.tsx';
import styles from './FixedStage.module.css';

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

/** A stage has room for a vector only in one line. */
const inline = ({ value, version }: StageCopy) => ({
  value,
  version: version && { ...version, isInline: true },
});

interface CacheProps {
  readonly column: StageColumn;
  readonly copies: ReadonlyMap<string, StageCopy> | undefined;
  readonly isDead: boolean;
}

export function Cache({ column: { worker, keys }, copies, isDead }: CacheProps) {
  const held = [...(copies?.values() ?? [])];
  const rows = keys.map((name): ShownCopy | undefined => {
    const copy = copies?.get(name);
    if (copy === undefined) return undefined;
    const { value, version } = inline(copy);
    const shown = { value, version: version && { ...version, siblings: undefined } };
    return {
      ...shown,
      label: <code title={name}>{name}</code>,
      isLead: true,
      tone: copy.isStale ? 'stale' : undefined,
    };
  });
  return (
    <CacheCard {...{ worker, rows, isDead }}>
      {held.some(({ isStale }) => isStale) && <StateTag text="stale" tone="warn" />}
      {held.length === 0 && <span className={styles['absence']}>{isDead ? 'gone' : 'empty'}</span>}
    </CacheCard>
  );
}

export const Tile = ({
  name,
  tile,
}: {
  readonly name: string;
  readonly tile: StageTile | undefined;
}) => (
  <StoreTile
    {...inline(tile ?? { value: '' })}
    name={name}
    note={tile?.note}
    tone={tile?.isCurrent ? 'now' : undefined}
    isAbsent={tile === undefined}
  />
);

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
