/** A round in the shared picture: the shop's lines, two writes of the chosen stack, and all stacks. */
import type { RoundState, Tap } from '@stormglass/contract';
import { Mark } from '../../../base/ui/Mark.tsx';
import { CacheCard } from '../../../base/caches-and-store/Cards.tsx';
import { CodePane } from '../../../base/step-picture/CodePane.tsx';
import { Floors, Nothing } from '../../../base/caches-and-store/Floors.tsx';
import { Stacks, UpdateCards } from '../../../base/step-picture/Race.tsx';
import { fittingOf, type Stack } from './stack-layout.ts';
import { Traveller } from './Traveller.tsx';
import { nameOf, piecesOf, updateOf } from './updates.ts';
import styles from './Buy.module.css';

const WAITING_NAMED_MAX = 5;

interface RoundPictureProps {
  /** As the server has it. */
  readonly round: RoundState | undefined;
  /** Without the taps whose marks have yet to arrive. */
  readonly shown: RoundState | undefined;
  /** The indexes of the taps whose marks move. */
  readonly moving: readonly number[];
  readonly stacks: readonly Stack[];
  readonly chosen: Stack | undefined;
  readonly pair: readonly Tap[];
  readonly onChoose: (id: string) => void;
}

function unreadText({ taps }: Stack): string {
  const [first] = taps;
  return first === undefined
    ? ''
    : `${nameOf(first)}: ${first.detail ?? 'The run succeeded, but no trace shows which stock it read.'}`;
}

export function RoundPicture({
  round,
  shown,
  moving,
  stacks,
  chosen,
  pair,
  onChoose,
}: RoundPictureProps) {
  const { taps = [], code, dag = 'shop', key } = round ?? {};
  const waiting = (shown?.taps ?? []).filter(
    ({ status }, at) => status === 'waiting' && !moving.includes(at),
  );
  const fitting = fittingOf(stacks, chosen);
  const left = stacks.filter((stack) => !fitting.includes(stack));
  const lost = shown?.counts.lost ?? 0;
  // Until a stack has arrived, the marks need the caches to which they go.
  const workers = [...new Set(taps.flatMap(({ worker }) => worker ?? []))].toSorted().slice(0, 3);
  const cacheOf = ({ worker }: Tap) =>
    pair.length > 0 ? `cache-${pair.findIndex((one) => one.worker === worker)}` : `cache-${worker}`;
  return (
    <div className={styles['round']}>
      <Floors
        className={styles['picture']}
        pipes={pair.map((_, at) => ({ from: 'code', to: `cache-${at}` }))}
        caches={
          <div className={styles['caches']} data-anchor="caches">
            {pair.length > 0 ? (
              <UpdateCards updates={pair.map((tap) => updateOf(tap, nameOf(tap)))} hasBadges />
            ) : chosen === undefined && workers.length > 0 ? (
              workers.map((worker) => <CacheCard key={worker} worker={worker} rows={[]} empty="" />)
            ) : (
              <Nothing>
                {chosen
                  ? unreadText(chosen)
                  : 'Each run reads the stock from the cache of its worker.'}
              </Nothing>
            )}
          </div>
        }
        storeNote={
          key && (
            <>
              <code title={key}>{key.replace(/^[^:]*:/u, '')}</code>{' '}
              <strong className={styles['stock']}>{shown?.stock ?? '?'}</strong>
            </>
          )
        }
        store={
          <div className={styles['stacks']} data-anchor="stacks">
            {stacks.length === 0 ? (
              <Nothing>Those who read the same stock will stand in one stack.</Nothing>
            ) : (
              <Stacks
                stacks={fitting.map(({ id, kind, taps: own }) => ({
                  id,
                  from: kind === 'read' ? String(own[0]?.read) : undefined,
                  to:
                    kind === 'read'
                      ? String(own[0]?.wrote)
                      : kind === 'failed'
                        ? 'Failed'
                        : 'Unknown',
                  members: own.map((tap) => ({ name: nameOf(tap), status: tap.status })),
                }))}
                chosen={chosen?.id}
                onChoose={onChoose}
                rest={left
                  .flatMap((stack) => stack.taps)
                  .map((tap) => ({ name: nameOf(tap), status: tap.status }))}
              />
            )}
          </div>
        }
      >
        <div className={styles['door']} data-anchor="door">
          <b>Functions</b>
          <ul aria-label="In progress">
            {waiting.slice(0, WAITING_NAMED_MAX).map((tap, at) => (
              <li key={at} className={styles['mark']}>
                <i />
                <span className="ellipsis" title={nameOf(tap)}>
                  {nameOf(tap)}
                </span>
              </li>
            ))}
            {waiting.length > WAITING_NAMED_MAX && (
              <li>and {waiting.length - WAITING_NAMED_MAX} more</li>
            )}
          </ul>
        </div>
        <CodePane
          anchor="code"
          name={code?.node ?? dag}
          detail={code && `in ${dag}`}
          state={lost > 0 ? { text: `${lost} lost`, tone: 'bad' } : undefined}
          lines={
            code?.lines.length
              ? code.lines.map(({ text, writes }) => ({
                  gutter: <Mark kind={writes ? 'write' : 'hit'} size={15} />,
                  pieces: piecesOf(text),
                }))
              : 'A run reads the stock, and writes one less.'
          }
        />
      </Floors>
      {moving.map(
        (at) =>
          taps[at] && <Traveller key={at} tap={taps[at]} index={at} cache={cacheOf(taps[at])} />,
      )}
    </div>
  );
}
