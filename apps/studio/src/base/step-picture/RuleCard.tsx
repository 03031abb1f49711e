/** The cache that reads, unfolded: the rule of its level, with its copies, and the deciding line lit. */
import type { VersionVector } from '@stormglass/contract';
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { SmallVectors } from '../clock-glyph/small-vectors.ts';
import { VectorChips } from '../clock-glyph/VectorChips.tsx';
import { isTagged } from '../clock-glyph/version-graph.ts';
import { levelWords } from '../text/levels.ts';
import { namesText } from '../text/phrases.ts';
import {
  asksForSame,
  COMMIT_LINE,
  decidingLineOf,
  FITS_MEANING,
  NEED_LINE,
  type RuleCopy,
  type RuledRead,
  type RuleLine,
  ruleLinesOf,
} from './read-rule.ts';
import type { SessionEntry } from './session-entries.ts';
import styles from './Session.module.css';

const VALUE_LENGTH_MAX = 12;

/** The versions of one key on the screen. */
export interface KeyVersions {
  readonly vectors: SmallVectors;
  /** `undefined` if no read or write shows the value of exactly this version. */
  readonly valueOf: (version: VersionVector) => string | undefined;
}

/** A version with its value, if that is known and short. */
export function ValuedVersion({
  version,
  of,
  marked,
}: {
  readonly version: VersionVector;
  readonly of: KeyVersions;
  readonly marked?: number | undefined;
}) {
  const value = Object.keys(version).length === 0 ? 'nothing' : of.valueOf(version);
  return (
    <>
      {value !== undefined && value.length <= VALUE_LENGTH_MAX && <b>{value}</b>}{' '}
      <VectorChips version={version} vectors={of.vectors} showsZeros marked={marked} />
    </>
  );
}

interface RuleCardProps {
  readonly level: ConsistencyLevel;
  /** Absent at a step that reads nothing. */
  readonly read: (RuledRead & { readonly key: string; readonly worker: string }) | undefined;
  readonly versions: KeyVersions;
  /** The entries of the session from which the need comes. */
  readonly binding: readonly SessionEntry[];
  readonly followsRefusal: boolean;
  /** The store has refused the commit, because of this key. */
  readonly refusedKey?: string | undefined;
  readonly onClose?: (() => void) | undefined;
  /** Stand below the lines. */
  readonly children?: ReactNode;
}

function placeOf({ source, from }: RuleCopy): string {
  if (source === 'own-write') return 'its write';
  if (source === 'pin') return 'the copy kept for this run';
  if (source === 'snapshot') return 'the copy from the run’s first read';
  if (source === 'local') return 'its copy';
  return source === 'store' ? 'the store’s copy' : `${from}’s copy`;
}

interface Judgement {
  readonly words: string;
  readonly tone?: 'good' | 'bad';
  /** The first column in which the copy is behind the need. */
  readonly column?: number;
}

const plainWords = {
  joined: 'joined',
  none: 'no copy',
  'no-answer': 'no answer',
  unused: 'not needed',
  skipped: 'skipped: this read must ask the store',
};

function judge(
  { verdict, version = {}, dependsOn = {}, source }: RuleCopy,
  { level, read, versions }: RuleCardProps,
): Judgement {
  const { columns, countsOf } = versions.vectors;
  const need = read?.required;
  const [own = [], needed = []] = [countsOf(version), need && countsOf(need)];
  if (verdict === 'different') return { words: 'different', tone: 'bad' };
  if (verdict === 'too-new')
    return { words: `depends on a newer ${namesText(Object.keys(dependsOn))}`, tone: 'bad' };
  if (verdict === 'too-old') {
    const column = needed.findIndex((count, at) => (own[at] ?? count) < count);
    if (column === -1) return { words: 'too old', tone: 'bad' };
    if (need !== undefined && isTagged(need)) return { words: 'different', tone: 'bad', column };
    const name = columns.length > 1 ? `${columns[column]?.name}: ` : '';
    return { words: `${name}${own[column]} < ${needed[column]}`, tone: 'bad', column };
  }
  if (verdict !== 'served') return { words: plainWords[verdict] };
  if (source === 'own-write') return { words: 'it did', tone: 'good' };
  if (need === undefined)
    return { words: read?.rule === 'causal-cut/same' ? 'same' : 'will do', tone: 'good' };
  if (asksForSame(level) || (isTagged(need) && own.join() === needed.join()))
    return { words: 'same', tone: 'good' };
  if (levelTraits[level].readsFormCut) return { words: 'fits', tone: 'good' };
  return {
    words: own.length === 1 && !isTagged(need) ? `${own[0]} ≥ ${needed[0]}` : 'covers',
    tone: 'good',
  };
}

function Copy({ copy, card }: { readonly copy: RuleCopy; readonly card: RuleCardProps }) {
  const { words, tone, column } = judge(copy, card);
  const Icon = tone === 'good' ? Check : X;
  return (
    <p data-copy={copy.source} data-verdict={copy.verdict}>
      <small data-plain={['local', 'store', 'own-write'].includes(copy.source) || undefined}>
        {placeOf(copy)}
      </small>{' '}
      {copy.version && <ValuedVersion version={copy.version} of={card.versions} marked={column} />}{' '}
      <em data-tone={tone}>
        {tone && (
          <Icon
            size="1em"
            strokeWidth={2.6}
            role="img"
            aria-label={tone === 'good' ? 'yes' : 'no'}
          />
        )}
        {words}
      </em>
    </p>
  );
}

function Remark({
  line: { number, copies },
  lit,
  card,
}: {
  readonly line: RuleLine;
  readonly lit: number | undefined;
  readonly card: RuleCardProps;
}) {
  const { read, versions, refusedKey } = card;
  if (number === COMMIT_LINE && refusedKey !== undefined)
    return (
      <p>
        <em data-tone="bad">refused: {refusedKey}</em>
      </p>
    );
  if (read === undefined) return null;
  if (copies.length > 0) return copies.map((copy, at) => <Copy key={at} copy={copy} card={card} />);
  if (number === NEED_LINE && lit !== 1)
    return read.required === undefined ? (
      <p>
        <em>no need</em>
      </p>
    ) : (
      <p data-need>
        <small data-plain>from the session</small>{' '}
        <ValuedVersion version={read.required} of={versions} />{' '}
        <em>
          <mark>need</mark>
        </em>
      </p>
    );
  if (number === 1)
    return (
      <p>
        <em>it did not</em>
      </p>
    );
  return (
    number > 3 &&
    number < 6 && (
      <p>
        <em>{number === 4 && number < (lit ?? 0) ? 'none to ask' : 'not asked'}</em>
      </p>
    )
  );
}

const TERMS = /(^else if|^if|^else|readSet\[key\]|dependencies\[key\])/u;

function Code({
  text,
  binding,
}: {
  readonly text: string;
  readonly binding: readonly SessionEntry[];
}) {
  return (
    <code>
      {text.split(TERMS).map((piece, at) => {
        if (at % 2 === 0) return piece;
        if (!piece.includes('[')) return <b key={at}>{piece}</b>;
        const part = piece.startsWith('read') ? 'Read set' : 'Dependencies';
        return binding.some((one) => one.part === part) ? <mark key={at}>{piece}</mark> : piece;
      })}
    </code>
  );
}

export function RuleCard(props: RuleCardProps) {
  const { level, read, binding, refusedKey, onClose, children } = props;
  const lit = refusedKey === undefined ? read && decidingLineOf(read) : COMMIT_LINE;
  const isPassed = (number: number) =>
    lit === undefined || number <= lit || (number === 7 && lit > 1 && lit < 6);
  return (
    <section
      className={styles['rule']}
      aria-label="Read rule"
      tabIndex={-1}
      data-anchor={`rule cache-${read?.worker ?? ''}`}
      data-testid="read-rule"
    >
      <header>
        <b>{read ? `Cache of ${read.worker}` : 'Every cache'}</b>{' '}
        <span>
          {read ? (
            <>
              reads <code>{read.key}</code>
            </>
          ) : (
            'reads'
          )}{' '}
          by the rule of {levelWords(level)}
          {lit === undefined && '. This step reads nothing'}
        </span>
        {onClose && (
          <button
            type="button"
            aria-label="Close the read rule"
            title="Close (Esc)"
            onClick={onClose}
          >
            <X size="1.1em" aria-hidden />
          </button>
        )}
      </header>
      <ol>
        {ruleLinesOf(level, read, props.followsRefusal).map((line) => (
          <li
            key={line.number}
            value={line.number}
            data-rule-line={line.number}
            data-ahead={!isPassed(line.number) || undefined}
            aria-current={line.number === lit || undefined}
          >
            {line.number === lit && (
              <svg viewBox="0 0 22 18" role="img" aria-label="This line decided">
                <path d="M1 6h10V1l10 8-10 8v-5H1z" />
              </svg>
            )}
            <i>{line.number}</i> <Code text={line.text} binding={binding} />{' '}
            <div>
              <Remark line={line} lit={lit} card={props} />
            </div>
          </li>
        ))}
      </ol>
      {levelTraits[level].readsFormCut && <footer>{FITS_MEANING}</footer>}
      {Boolean(children) && <footer>{children}</footer>}
    </section>
  );
}

/** The caches' floor while the rule is open: what stands beside the rule, and the rule. */
export function RuleFloor({
  beside,
  children,
}: {
  readonly beside?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles['floor']} data-rule>
      {Boolean(beside) && <div>{beside}</div>}
      {children}
    </div>
  );
}

export function NeedOrigin({ children }: { readonly children: ReactNode }) {
  return (
    <div className={styles['origin']} data-testid="need-origin">
      <b>Where the need comes from</b> <p>{children}</p>
    </div>
  );
}
