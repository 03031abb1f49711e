/** Parts of sentences that the canvas needs at once, and so without the sentences of all events. Pure. */
import type { RecordOf, TriggerRecord } from '@stormglass/contract';

export const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const NAMES_MAX = 3;
const conjunction = new Intl.ListFormat('en-GB');

/** `a and b`, `a, b and 12 more` */
export const namesText = (names: readonly string[]): string =>
  conjunction.format(
    names.length > NAMES_MAX ? [...names.slice(0, 2), `${names.length - 2} more`] : names,
  );

/** @param arrived the triggers into the node, if they are known */
export function skipReason(
  { because, parameter, from: origin }: RecordOf<'function.skipped'>,
  arrived: readonly TriggerRecord[] = [],
): string {
  if (because === 'missing-parameter') return `no edge brought its ${parameter}`;
  if (because === 'required-edge-not-taken')
    return `the required edge from ${origin} was not taken`;
  if (because === 'not-rerun') return 'this run leaves it out';
  if (because === 'no-after-edge-taken') return 'no edge that it comes after was taken';
  const senders =
    arrived.length === 0 ? 'to it' : `from ${namesText(arrived.map(({ from }) => from))}`;
  return `no edge ${senders} was taken`;
}
