/** On a phone: the own write beside the one that it raced with. Nothing moves, and no classmate is named. */
import type { RoundState, Tap } from '@stormglass/contract';
import { FittedVector } from '../../../base/clock-glyph/FittedVector.tsx';
import { Mark } from '../../../base/ui/Mark.tsx';
import { StoreTile } from '../../../base/caches-and-store/Cards.tsx';
import { Floors } from '../../../base/caches-and-store/Floors.tsx';
import type { Pipe } from '../../../base/caches-and-store/Pipes.tsx';
import { UpdateCards, writeOf } from '../../../base/step-picture/Race.tsx';
import { AnnotationTag, RunBadge } from '../../../base/step-picture/Tags.tsx';
import { updateOf } from './updates.ts';
import styles from './Buy.module.css';

export function TapPicture({
  round: { others = [] },
  mine,
}: {
  readonly round: RoundState;
  readonly mine: Tap;
}) {
  const taps = [mine, ...others.slice(0, 1)];
  const updates = taps.map((tap, at) => updateOf(tap, at === 0 ? 'You' : 'your classmate'));
  const [own] = updates;
  const counted = updates[taps.findIndex(({ status }) => status === 'counted')];
  if (own === undefined || mine.version === undefined) return null;
  const pipes = taps.flatMap(({ status }, at): Pipe[] => [
    { from: 'read', to: `buyer-${at}` },
    { from: `buyer-${at}`, to: `cache-${at}`, kind: status === 'lost' ? 'lost' : undefined },
  ]);
  return (
    <Floors
      className={styles['tap']}
      label="Your write"
      pipes={pipes}
      caches={<UpdateCards updates={updates} hidesReads />}
      store={
        <StoreTile
          name="stock"
          label={
            counted === undefined ? 'A later write' : counted === own ? 'Yours' : 'Your classmate’s'
          }
          note="counted"
          value={counted?.wrote ?? ''}
          version={counted && writeOf(counted)}
        />
      }
    >
      <p data-anchor="read">
        <Mark kind={mine.isHit === false ? 'miss' : 'hit'} size={14} />{' '}
        {taps.length > 1 ? 'Both got' : 'You got'} <b>{own.read}</b>{' '}
        <FittedVector version={own.readVersion} entriesMax={2} isInline />
      </p>
      <ul>
        {taps.map(({ status, wrote }, at) => (
          <li key={at} data-anchor={`buyer-${at}`}>
            <RunBadge index={at} name={at === 0 ? 'You' : 'A classmate'} />{' '}
            <AnnotationTag
              text={`put ${wrote}${status === 'lost' ? ', lost' : ''}`}
              mark={status === 'lost' ? 'lost' : 'write'}
            />
          </li>
        ))}
      </ul>
    </Floors>
  );
}
