/** A follower's page of a round: what became of the own tap, and Buy. */
import type { RoundState, Tap } from '@stormglass/contract';
import { tap } from '../../../base/class/class-actions.ts';
import {
  type ClassState,
  isInClass,
  isSeekingClass,
  useClass,
} from '../../../base/class/class-store.ts';
import { Frame } from '../Frame.tsx';
import { headlineOf, outcomeOf, TITLE } from './round-words.ts';
import { TapPicture } from './TapPicture.tsx';
import styles from './Buy.module.css';

const mayBuyIn = (round: RoundState): boolean =>
  round.status === 'open' && (round.mine === undefined || round.mine.status === 'failed');

function statusOf(state: ClassState): string {
  const round = state.rounds?.current;
  if (isSeekingClass(state) || state.status === 'connecting') return 'Looking for the class…';
  if (!isInClass(state)) return 'Join a class to buy a tea.';
  if (round === undefined) return 'The presenter has not opened a round yet.';
  if (!mayBuyIn(round))
    return round.status === 'open'
      ? 'One tea each. Wait for the next round.'
      : `Round ${round.round} is closed.`;
  if (state.tappedRound === round.round) return 'Sending your order…';
  const again = round.round > 1 && round.stock === round.stockBefore ? ' again' : '';
  const stock = round.stock === undefined ? '' : ` The stock is ${round.stock}${again}.`;
  return `Round ${round.round} is open.${stock}`;
}

export function BuyPhone() {
  const state = useClass((whole) => whole);
  const { current, before } = state.rounds ?? {};
  const played = current?.mine === undefined ? before : current;
  const mayBuy = current !== undefined && mayBuyIn(current) && state.tappedRound !== current.round;
  return (
    <Frame title="Buy a tea">
      <main className={styles['phone']}>
        <div role="status">
          {played?.mine === undefined ? (
            <section className={styles['outcome']}>
              <h1>{TITLE}</h1>
              <p>Your tap runs the shop once. It reads the stock, and writes one less.</p>
            </section>
          ) : (
            <Outcome round={played} mine={played.mine} />
          )}
        </div>
        <p>{statusOf(state)}</p>
        <button
          type="button"
          className={styles['buy']}
          aria-disabled={!mayBuy}
          onClick={() => mayBuy && tap(current.round)}
        >
          Buy
        </button>
      </main>
    </Frame>
  );
}

function Outcome({ round, mine }: { readonly round: RoundState; readonly mine: Tap }) {
  const { title, detail } = outcomeOf(mine, round);
  const { text, verdict } = headlineOf(round, undefined);
  return (
    <section className={styles['outcome']} data-status={mine.status}>
      <small>Round {round.round}</small>
      <h1>{title}</h1>
      <p>{detail}</p>
      <TapPicture round={round} mine={mine} />
      {verdict !== undefined && (
        <small>
          {text} {verdict}
        </small>
      )}
    </section>
  );
}
