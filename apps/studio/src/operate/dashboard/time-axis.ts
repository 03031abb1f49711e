/** The horizontal axis of a chart over time. Pure. */

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimeAxis extends Period {
  readonly left: number;
  readonly right: number;
}

const PERIOD_MIN_MS = 60_000;

/** The last `spanMs`, without the empty time before `firstMs`, and a minute at least. */
export function periodOf(firstMs: number, nowMs: number, spanMs: number): Period {
  return {
    fromMs: nowMs - Math.max(PERIOD_MIN_MS, Math.min(spanMs, nowMs - firstMs)),
    toMs: nowMs,
  };
}

const PERIOD_STEPS_MS = [30_000, 60_000, 300_000, 1_800_000, 21_600_000];

/** Like {@link periodOf}, but it ends ahead of now and moves only in steps, so that labels stand still. */
export function steadyPeriodOf(firstMs: number, nowMs: number, spanMs: number): Period {
  const lengthMs = Math.min(spanMs, nowMs - firstMs);
  const stepMs = PERIOD_STEPS_MS.find((step) => step * 8 >= lengthMs) ?? 86_400_000;
  const lastStepMs = Math.floor(nowMs / stepMs) * stepMs;
  return { fromMs: Math.max(firstMs, lastStepMs - spanMs), toMs: lastStepMs + 1.5 * stepMs };
}

/** A time outside the axis lands on its nearer end. */
export function xOf({ fromMs, toMs, left, right }: TimeAxis, atMs: number): number {
  return left + (right - left) * Math.min(1, Math.max(0, (atMs - fromMs) / (toMs - fromMs)));
}

const STEPS_S = [10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400];
const TICK_WIDTH = 80;
const LABEL_HALF_WIDTH = 28;

const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Round times whose labels neither touch each other nor pass the right end. */
export function ticksOf(axis: TimeAxis): readonly { readonly x: number; readonly text: string }[] {
  const { fromMs, toMs, left, right } = axis;
  const leastS = ((toMs - fromMs) / 1_000) * (TICK_WIDTH / Math.max(1, right - left));
  const stepS = STEPS_S.find((step) => step >= leastS) ?? Math.ceil(leastS / 86_400) * 86_400;
  const stepMs = stepS * 1_000;
  const ticks = [];
  for (let atMs = Math.ceil(fromMs / stepMs) * stepMs; atMs <= toMs; atMs += stepMs) {
    const at = new Date(atMs);
    const parts = [at.getHours(), at.getMinutes(), ...(stepS < 60 ? [at.getSeconds()] : [])];
    const text =
      stepS < 86_400
        ? parts.map(twoDigits).join(':')
        : at.toLocaleDateString('en', { month: 'short', day: 'numeric' });
    ticks.push({ x: xOf(axis, atMs), text });
  }
  return ticks.filter(({ x }) => x + LABEL_HALF_WIDTH <= right);
}
