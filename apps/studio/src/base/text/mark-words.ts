/** The names of a run's marks, the worst first. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import { countText } from './format-amount.ts';
import { anomaliesOf } from './run-texts.ts';

export interface MarkWord {
  readonly text: string;
  readonly tone?: 'danger' | 'warning';
  readonly keys: readonly string[];
}

type MarkedRun = Pick<InvocationStatus, 'marks' | 'attempts'> &
  Partial<Pick<InvocationStatus, 'consistency' | 'status'>>;

/** In a run that has succeeded at Serializable, a stale read has caused a restart at most. */
export function markedKeysOf(
  { marks, consistency, status }: MarkedRun,
  mark: 'stale' | 'siblings',
): readonly string[] {
  const isHarmless = mark === 'stale' && consistency === 'serializable' && status === 'succeeded';
  return isHarmless ? [] : (marks?.[mark] ?? []);
}

export function markWordsOf(run: MarkedRun): readonly MarkWord[] {
  const { attempts } = run;
  return [
    ...anomaliesOf(run).map(({ name, keys }) => ({ text: name, tone: 'danger' as const, keys })),
    ...(['stale', 'siblings'] as const)
      .map((text) => ({ text, tone: 'warning' as const, keys: markedKeysOf(run, text) }))
      .filter(({ keys }) => keys.length > 0),
    ...(attempts > 1 ? [{ text: countText(attempts - 1, 'restart'), keys: [] }] : []),
  ];
}
