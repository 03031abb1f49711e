/** The versions of a key in a story, or the shares of a counter at each place, in the studio's pictures. */
import { Shares } from '../../../base/clock-glyph/Shares.tsx';
import { captionOf } from '../../../base/clock-glyph/vector-order.ts';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { VersionPicture } from '../../../base/clock-glyph/VersionPicture.tsx';
import { orderOfPair, type VersionsView, type WritesView } from './versions-view.ts';
import styles from './Versions.module.css';

function Pair({ view: { key, writes, hidesOrder } }: { readonly view: WritesView }) {
  const rows = writes.map(({ version, writer, value = '', by }) => ({
    version,
    writer,
    name: value,
    label: value,
    note: <small>{by}</small>,
  }));
  const group = hidesOrder
    ? { rows }
    : { rows, kind: 'compared' as const, caption: captionOf(rows) };
  return (
    <div className={styles['pair']}>
      <VersionTable title={`Two versions of ${key}`} groups={[group]} isLarge />
      {!hidesOrder && (
        <p className="visually-hidden" data-testid="pair-order">
          {orderOfPair(writes)}
        </p>
      )}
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
                <Shares shares={shares} />
              </div>
            ))}
          </div>
          <p>{view.workers.join(' · ')}</p>
        </>
      )}
    </div>
  );
}
