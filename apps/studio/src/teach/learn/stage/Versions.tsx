/** The versions of a key in a story, or the shares of a counter at each place, in the studio's pictures. */
import { CounterShares } from '../../../base/clock-glyph/CounterShares.tsx';
import { VersionColumns } from '../../../base/clock-glyph/VersionColumns.tsx';
import { VersionPicture } from '../../../base/clock-glyph/VersionPicture.tsx';
import { orderOfPair, type VersionsView, type WritesView } from './versions-view.ts';
import styles from './Versions.module.css';

function Pair({ view: { key, writes, hidesOrder } }: { readonly view: WritesView }) {
  const groups = writes.map(({ version, writer, value, by }) => ({
    label: (
      <>
        <b>{value}</b> <small>{by}</small>
      </>
    ),
    rows: [{ version, writer }],
  }));
  return (
    <div className={styles['pair']}>
      <VersionColumns title={`Two versions of ${key}`} groups={groups} isRaw />
      {!hidesOrder && <p data-testid="pair-order">{orderOfPair(writes)}</p>}
    </div>
  );
}

export function Versions({ view }: { readonly view: VersionsView }) {
  return (
    <div className={styles['versions']} role="group" aria-label={`The ${view.kind} of ${view.key}`}>
      {view.kind === 'writes' ? (
        view.isPair ? (
          <Pair view={view} />
        ) : (
          <VersionPicture writes={view.writes} />
        )
      ) : (
        <>
          <div className={styles['places']}>
            {view.places.map(({ title, shares }) => (
              <div key={title} role="group" aria-label={title}>
                <b>{title}</b>
                <CounterShares shares={shares} />
              </div>
            ))}
          </div>
          <p>{view.workers.join(' · ')}</p>
        </>
      )}
    </div>
  );
}
