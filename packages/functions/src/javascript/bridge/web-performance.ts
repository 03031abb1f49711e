/**
 * `performance.now()`, to a tenth of a millisecond.
 */
import { callService, provide } from './web-support.ts';

const timeOrigin = Date.now();
const originMs = callService('now') as number;

provide({
  performance: {
    timeOrigin,
    now: () => Math.round(((callService('now') as number) - originMs) * 10) / 10,
    toJSON: () => ({ timeOrigin }),
  },
});
