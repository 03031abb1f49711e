/** The names of a run's marks, the worst first. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import { countText } from './format-amount.ts';
import { anomaliesOf } from './run-texts.ts';

export interface MarkWord {
  readonly text: string;
  readonly tone?: 'danger' | 'warning';
  readonly keys: readonly string[];
}

export function markWordsOf(
  run: Pick<InvocationStatus, 'marks' | 'attempts'>,
): readonly MarkWord[] {
  const { attempts } = run;
  return [
    ...anomaliesOf(run).map(({ name, keys }) => ({ text: name, tone: 'danger' as const, keys })),
    ...(['stale', 'siblings'] as const)
      .map((text) => ({ text, tone: 'warning' as const, keys: run.marks?.[text] ?? [] }))
      .filter(({ keys }) => keys.length > 0),
    ...(attempts > 1 ? [{ text: countText(attempts - 1, 'restart'), keys: [] }] : []),
  ];
}
