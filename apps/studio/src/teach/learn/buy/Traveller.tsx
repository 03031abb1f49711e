/** One purchase as a named mark: to the function, to its cache, and into its stack. */
import type { Tap } from '@stormglass/contract';
import { useEffect, useRef, useState } from 'react';
import { Mark } from '../../../base/ui/Mark.tsx';
import { type Edges, edgesOf } from '../../../base/caches-and-store/Pipes.tsx';
import { stackIdOf } from './stack-layout.ts';
import { nameOf } from './updates.ts';
import { TRIP_MS } from './use-replay.ts';
import styles from './Buy.module.css';

/** The shares of the trip after which the mark has read, and has committed. */
const [READ, COMMITTED] = [0.3, 0.66];

/** A point within an element, by shares of its width and height. */
const at = ({ left, right, top, bottom }: Edges, x: number, y: number): string =>
  `${left + (right - left) * x}px ${top + (bottom - top) * y}px`;

interface TravellerProps {
  readonly tap: Tap;
  /** Spreads the marks that move together. */
  readonly index: number;
  /** The anchor of its worker's card. */
  readonly cache: string;
}

export function Traveller({ tap, index, cache }: TravellerProps) {
  const mark = useRef<HTMLSpanElement>(null);
  const [leg, setLeg] = useState(0);
  const [anchors] = useState({ cache, stack: `stack-${stackIdOf(tap)}` });
  useEffect(() => {
    const frame = mark.current?.parentElement;
    if (!frame) return undefined;
    const [door, code] = [edgesOf(frame, 'door'), edgesOf(frame, 'code')];
    const card = edgesOf(frame, anchors.cache) ?? edgesOf(frame, 'caches');
    const stack = edgesOf(frame, anchors.stack) ?? edgesOf(frame, 'stacks');
    if (!door || !code || !card || !stack) return undefined;
    const spread = 0.2 + ((index * 3) % 4) * 0.2;
    const easing = 'ease-in-out';
    mark.current?.animate(
      [
        { translate: at(door, 0.15, spread), opacity: 0, easing },
        { translate: at(door, 0.3, spread), opacity: 1, offset: 0.06, easing },
        { translate: at(code, spread * 0.6, 1.08), offset: READ, easing },
        { translate: at(card, spread, -0.08), offset: 0.56, easing },
        { translate: at(card, spread, 1.08), offset: 0.74, easing },
        { translate: at(stack, 0.5, 0.45), opacity: 1, offset: 0.96 },
        { translate: at(stack, 0.5, 0.5), opacity: 0 },
      ],
      { duration: TRIP_MS, fill: 'both' },
    );
    const timers = [READ, COMMITTED].map((share, done) =>
      setTimeout(() => setLeg(done + 1), share * TRIP_MS),
    );
    return () => timers.forEach(clearTimeout);
  }, [anchors, index]);
  return (
    <span ref={mark} className={styles['traveller']} data-testid="traveller" aria-hidden>
      <span className={styles['mark']}>
        {leg === 0 ? (
          <i />
        ) : (
          <Mark
            kind={
              leg === 1
                ? tap.isHit === false
                  ? 'miss'
                  : 'hit'
                : tap.status === 'lost'
                  ? 'lost'
                  : 'write'
            }
          />
        )}
        {nameOf(tap)}
        {leg === 1 && ` gets ${tap.read}`}
      </span>
    </span>
  );
}
