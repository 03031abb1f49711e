/**
 * `performance.now()`, to a tenth of a millisecond.
 */
import { door, provide } from './web-door.ts';

const timeOrigin = Date.now();
const originMs = door('now') as number;

provide({
  performance: {
    timeOrigin,
    now: () => Math.round(((door('now') as number) - originMs) * 10) / 10,
    toJSON: () => ({ timeOrigin }),
  },
});
