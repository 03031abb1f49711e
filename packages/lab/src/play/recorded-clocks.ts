/**
 * Sets the workers' clocks as they were at each write of a recorded run, so that the writes get the versions
 * of then. Once the writes come in another order, the wall clock runs on from the last recorded time: the
 * schedule, and not the recording, must decide the last writer.
 */
import { MAIN_RUN, type WriteStamp } from '@stormglass/contract/lab';
import { HYBRID_TICKS_PER_MS } from '@stormglass/core';
import type { Clock, WriteClocks } from '@stormglass/runtime';

export function recordedClocks(stamps: readonly WriteStamp[], clock: Clock): WriteClocks {
  const unused = [...stamps];
  let isInOrder = true;
  let aheadMs = 0;
  return ({ session, node, key }) => {
    const index =
      session.invocation === MAIN_RUN
        ? unused.findIndex((stamp) => stamp.node === node && stamp.key === key)
        : -1;
    const [stamp] = index === -1 ? [] : unused.splice(index, 1);
    isInOrder &&= index === 0;
    if (stamp === undefined || !isInOrder)
      return { wallMs: clock.wallMs() + aheadMs, dot: stamp?.dot };
    const wallMs = stamp.timestamp / HYBRID_TICKS_PER_MS;
    aheadMs = Math.max(aheadMs, wallMs - clock.wallMs());
    return { wallMs, dot: stamp.dot };
  };
}
