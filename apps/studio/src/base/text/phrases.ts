/** Parts of sentences that the canvas needs immediately, and so without the sentences of all events. Pure. */
import type { RecordOf, TriggerRecord } from '@stormglass/contract';
import { namesText } from '@stormglass/contract/text/phrases';

export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export { namesText };

/** @param arrived the triggers into the node, if they are known */
export function skipReason(
  { because, parameter, from: origin }: RecordOf<'function.skipped'>,
  arrived: readonly TriggerRecord[] = [],
): string {
  if (because === 'missing-parameter') return `its input “${parameter}” got no value`;
  if (because === 'required-edge-not-taken')
    return `the required edge from ${origin} was not taken`;
  if (because === 'not-rerun') return 'this run leaves it out';
  if (because === 'no-after-edge-taken') return 'no edge that it comes after was taken';
  const senders =
    arrived.length === 0 ? 'to it' : `from ${namesText(arrived.map(({ from }) => from))}`;
  return `no edge ${senders} was taken`;
}
