/** The versions of a key in a story, or the shares of a counter at each place, in the studio's pictures. */
import { CounterShares } from '../../../base/clock-glyph/CounterShares.tsx';
import { VersionPicture } from '../../../base/clock-glyph/VersionPicture.tsx';
import type { VersionsView } from './versions-view.ts';
import styles from './Versions.module.css';

export function Versions({ view }: { readonly view: VersionsView }) {
  return (
    <div className={styles['versions']} role="group" aria-label={`The ${view.kind} of ${view.key}`}>
      {view.kind === 'writes' ? (
        <VersionPicture writes={view.writes} hidesOrder={view.hidesOrder} isWhole />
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
