/**
 * `performance.now()`, to a tenth of a millisecond.
 */
import { callService, label, provide } from './web-support.ts';

const timeOrigin = Date.now();
const originMs = callService('now') as number;

class Performance {
  readonly timeOrigin = timeOrigin;
  readonly now = (): number => Math.round(((callService('now') as number) - originMs) * 10) / 10;
  readonly toJSON = (): object => ({ timeOrigin });
}

label(Performance, 'Performance');
provide({ Performance, performance: new Performance() });
