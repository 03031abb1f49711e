/** A recording of Shop under traffic, played in a loop. `e2e/record-live.ts` makes it. */
import { dagDetail, dagTraffic } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { useMayMove } from '../../base/dag-picture/Motion.tsx';
import recording from './shop-recording.jsonl?raw';
import { TrafficPicture } from './TrafficPicture.tsx';
import { worstLossOf } from './updates.ts';

const [first, ...rest] = recording
  .trim()
  .split('\n')
  .map((line): unknown => JSON.parse(line));
const SHOP = dagDetail.pick({ nodes: true, edges: true, layout: true }).parse(first);
const SECONDS = rest.map((second) => dagTraffic.parse(second));

/** The picture that stays under reduced motion shows concurrent values. */
const START = SECONDS.findIndex(({ keys }) => keys.some(({ store }) => (store?.siblings ?? 0) > 1));

export function ShopReplay({ className }: { readonly className: string | undefined }) {
  const [at, setAt] = useState(Math.max(0, START));
  const mayMove = useMayMove();
  useEffect(() => {
    if (!mayMove) return undefined;
    const timer = setInterval(() => setAt((before) => (before + 1) % SECONDS.length), 1_000);
    return () => clearInterval(timer);
  }, [mayMove]);
  const traffic = SECONDS[at];
  return (
    <TrafficPicture
      className={className}
      dag={SHOP}
      traffic={traffic}
      followed={worstLossOf(traffic)?.listed}
      isReplay
    />
  );
}
