/** The band at the top of the Live view. */
import type { DagTraffic } from '@stormglass/contract';
import { Fragment, useState } from 'react';
import { Link } from 'wouter';
import { dagSettingsAddress } from '../../base/address/addresses.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { FigureLink } from './FigureLink.tsx';
import { basisText, headlineOf, silenceText, totalsOf } from './headline.ts';
import { type NewestLoss, newestLossOf, noneLostText } from './none-lost.ts';
import styles from './Live.module.css';

interface LiveHeadlineProps {
  readonly traffic: DagTraffic;
  /** Why the figures no longer change. */
  readonly interruption: string | undefined;
}

export function LiveHeadline({ traffic, interruption }: LiveHeadlineProps) {
  const { tone, figure, subject, ending, why, remedy, note } = headlineOf(traffic);
  const mayChange = useMayChange();
  const [lossBefore, setLoss] = useState<NewestLoss>();
  const loss = newestLossOf(traffic, subject?.name, lossBefore);
  if (loss !== lossBefore) setLoss(loss);
  const noneLost = noneLostText(traffic, loss);
  const warning = interruption ?? silenceText(traffic);
  return (
    <>
      <div className={styles['verdict']}>
        <h2 data-tone={tone} data-testid="live-headline">
          <FigureLink figure={figure} part="worst" />
          {subject !== undefined && (
            <>
              {` ${subject.preposition} `}
              <code>{subject.name}</code>
            </>
          )}
          {ending === '.' ? ending : ` ${ending}`}{' '}
          {why !== undefined && <Link href={why}>Why?</Link>}
        </h2>
        {noneLost === undefined && remedy !== undefined && (
          <p>
            {remedy}{' '}
            {mayChange && <Link href={dagSettingsAddress(traffic.dag)}>Set the level</Link>}
          </p>
        )}
        {(noneLost ?? note) !== undefined && (
          <p>
            <span className={styles['noneLost']}>{noneLost}</span> {note}
          </p>
        )}
      </div>
      <div className={styles['totals']}>
        <p data-testid="live-totals">
          {totalsOf(traffic).map((total, at) => (
            <Fragment key={at}>
              {at > 0 && ' · '}
              <FigureLink figure={total} />
            </Fragment>
          ))}
        </p>
        <p data-testid="live-basis">
          <mark role="status">{warning}</mark> {basisText(traffic)}
        </p>
      </div>
    </>
  );
}
