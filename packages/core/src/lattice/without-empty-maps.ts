/**
 * A decoded capsule has its own empty maps, which take more memory than most values. Before a capsule is
 * retained, they are replaced by shared constants.
 */
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { EMPTY_CLOCK } from '../clock/vector-clock.ts';
import type { Capsule, RegisterWrite } from './capsule.ts';

/** An equal capsule; the argument itself if there is nothing to replace. */
export function withoutEmptyMaps(capsule: Capsule): Capsule {
  if (capsule.kind !== 'register') {
    return isSpare(capsule.dependencies, NO_DEPENDENCIES)
      ? { ...capsule, dependencies: NO_DEPENDENCIES }
      : capsule;
  }
  const writes = capsule.writes.map(lean);
  return writes.every((write, index) => write === capsule.writes[index])
    ? capsule
    : { ...capsule, writes };
}

const isSpare = (map: ReadonlyMap<string, unknown>, common: ReadonlyMap<string, unknown>) =>
  map.size === 0 && map !== common;

function lean(write: RegisterWrite): RegisterWrite {
  const { context, dependencies } = write;
  if (!isSpare(context, EMPTY_CLOCK) && !isSpare(dependencies, NO_DEPENDENCIES)) return write;
  return {
    ...write,
    context: context.size === 0 ? EMPTY_CLOCK : context,
    dependencies: dependencies.size === 0 ? NO_DEPENDENCIES : dependencies,
  };
}
