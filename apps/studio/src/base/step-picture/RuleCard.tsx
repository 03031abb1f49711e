/** The cache that reads, unfolded: the rule of its level, with its copies, and the deciding line lit. */
import type { VersionVector } from '@stormglass/contract';
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { FittedVector } from '../clock-glyph/FittedVector.tsx';
import { countIn, countTextOf } from '../clock-glyph/vector-columns.ts';
import {
  type Caption,
  entriesAhead,
  isSameVector,
  verdictOf,
} from '../clock-glyph/vector-order.ts';
import { VersionTable } from '../clock-glyph/VersionTable.tsx';
import { isTagged } from '../clock-glyph/version-graph.ts';
import { levelWords } from '../text/levels.ts';
import { capital, namesText } from '../text/phrases.ts';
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
  servesOtherBranch,
} from './read-rule.ts';
import type { SessionEntry } from './session-entries.ts';
import styles from './Session.module.css';

const VALUE_LENGTH_MAX = 12;
/** The entries for which a line of the rule, or a row of the session, has room. */
const ENTRIES_MAX = 3;

/** The versions of one key on the screen. */
export interface KeyVersions {
  /** `undefined` if no read or write shows the value of exactly this version. */
  readonly valueOf: (version: VersionVector) => string | undefined;
  /** Whether the value alone tells this version from the others, so that its timestamp can be left out. */
  readonly isKnownByValue?: (version: VersionVector) => boolean;
}

/** A version with its value, if that is known and short. */
export function ValuedVersion({
  version,
  of,
  isInTable = false,
}: {
  readonly version: VersionVector;
  readonly of: KeyVersions;
  /** The table beside the lines has its vector. */
  readonly isInTable?: boolean;
}) {
  const value = Object.keys(version).length === 0 ? 'nothing' : of.valueOf(version);
  const hasValue = value !== undefined && value.length <= VALUE_LENGTH_MAX;
  const needsVector = !isInTable && !(hasValue && of.isKnownByValue?.(version));
  return (
    <>
      {hasValue && <b>{value}</b>}{' '}
      {needsVector && Object.keys(version).length > 0 && (
        <FittedVector version={version} entriesMax={ENTRIES_MAX} isInline />
      )}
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
  /** A slide has no height for the table, so the vectors stay in their lines. */
  readonly isLow?: boolean | undefined;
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
  { level, read }: RuleCardProps,
): Judgement {
  const need = read?.required;
  if (verdict === 'different') return { words: 'different', tone: 'bad' };
  if (verdict === 'too-new')
    return { words: `depends on a newer ${namesText(Object.keys(dependsOn))}`, tone: 'bad' };
  if (verdict === 'too-old') {
    const [ahead] = entriesAhead(need ?? {}, version);
    if (ahead === undefined || isTagged(need ?? {})) return { words: 'too old', tone: 'bad' };
    const own = countTextOf(ahead.writer, countIn(version, ahead));
    return { words: `${ahead.name}: ${own} < ${ahead.countText}`, tone: 'bad' };
  }
  if (verdict === 'unused' && read && servesOtherBranch(read)) return { words: 'passed over' };
  if (verdict !== 'served') return { words: plainWords[verdict] };
  if (source === 'own-write') return { words: 'it did', tone: 'good' };
  if (need === undefined)
    return { words: read?.rule === 'causal-cut/same' ? 'same' : 'will do', tone: 'good' };
  if (asksForSame(level) || (isTagged(need) && isSameVector(version, need)))
    return { words: 'same', tone: 'good' };
  if (levelTraits[level].readsFormCut) return { words: 'fits', tone: 'good' };
  return { words: 'covers', tone: 'good' };
}

/**
 * The copy that the table compares with the need: the first that was refused, or else the one that was
 * served.
 */
function comparedCopyOf({
  level,
  read,
  followsRefusal,
  isLow,
}: RuleCardProps): RuleCopy | undefined {
  if (read?.required === undefined || isLow) return undefined;
  const copies = ruleLinesOf(level, read, followsRefusal)
    .flatMap((line) => line.copies)
    .filter(({ version, source }) => version !== undefined && source !== 'own-write');
  return (
    copies.find(({ verdict }) => verdict === 'too-old' || verdict === 'different') ??
    copies.find(({ verdict }) => verdict === 'served')
  );
}

function needCaption(copy: VersionVector, need: VersionVector, isServed: boolean): Caption {
  const tone = isServed ? 'good' : 'warn';
  if (verdictOf([copy, need]) === 'same')
    return { tone, title: 'The same', text: 'No column differs.' };
  const behind = entriesAhead(need, copy).map(({ name }) => name);
  if (behind.length > 0)
    return {
      tone,
      title: 'It does not cover the need',
      text: `It is behind in ${namesText(behind)}.`,
    };
  const text = isServed
    ? 'No arrow points at the need, so it is served.'
    : 'But the run must get exactly that version.';
  return { tone, title: 'The copy covers the need', text };
}

function NeedTable({ card }: { readonly card: RuleCardProps }) {
  const copy = comparedCopyOf(card);
  const { required, worker } = card.read ?? {};
  if (copy?.version === undefined || required === undefined) return null;
  const label = copy.source === 'local' ? `The copy in ${worker}` : capital(placeOf(copy));
  const rows = [
    { label, version: copy.version },
    { label: 'The session’s need', version: required },
  ];
  const caption = needCaption(copy.version, required, copy.verdict === 'served');
  return (
    <div className={styles['need']}>
      <VersionTable
        title="The copy and the need"
        groups={[{ kind: 'compared', rows, caption }]}
        isLarge
      />
    </div>
  );
}

function Copy({ copy, card }: { readonly copy: RuleCopy; readonly card: RuleCardProps }) {
  const { words, tone } = judge(copy, card);
  const compared = comparedCopyOf(card);
  const isInTable = compared?.source === copy.source && compared.from === copy.from;
  const Icon = tone === 'good' ? Check : X;
  return (
    <p data-copy={copy.source} data-judged={copy.verdict}>
      <small data-plain={['local', 'store', 'own-write'].includes(copy.source) || undefined}>
        {placeOf(copy)}
      </small>{' '}
      {copy.version && (
        <ValuedVersion version={copy.version} of={card.versions} isInTable={isInTable} />
      )}{' '}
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
        <ValuedVersion
          version={read.required}
          of={versions}
          isInTable={comparedCopyOf(card) !== undefined}
        />{' '}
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
      <div>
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
        <NeedTable card={props} />
      </div>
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

export function NeedOrigin({
  subject = 'need',
  children,
}: {
  readonly subject?: string;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles['origin']} data-testid="need-origin">
      <b>Where the {subject} comes from</b> <p>{children}</p>
    </div>
  );
}
