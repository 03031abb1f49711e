/** Moves a step of the schedule, unless that puts a step before one that it needs. */
import type { Move } from '@stormglass/contract/lab';
import { nodeName } from '../play/cells.ts';
import { compare, type Comparison } from './comparison.ts';

const nodeOf = (move: Move | undefined) => (move?.kind === 'node' ? nodeName(move) : undefined);

const happens = ({ sides }: Comparison, index: number): boolean =>
  sides.some(({ steps }) => steps[index]?.status !== 'skipped');

/** Returns the new comparison, or the reason for a refusal. Steps count from 1. */
export async function reorder(
  before: Comparison,
  from: number,
  to: number,
): Promise<Comparison | string> {
  const { steps } = before.sides[1];
  if (to < 1 || to > steps.length) return `This is the ${to < 1 ? 'first' : 'last'} step already.`;
  const node = nodeOf(steps[from - 1]?.move);
  const passed = from < to ? steps.slice(from, to) : steps.slice(to - 1, from - 1);
  if (node !== undefined && passed.some(({ move }) => nodeOf(move) === node))
    return `The steps of ${node} keep the order of its code.`;
  const order = [...steps.keys()].toSpliced(from - 1, 1).toSpliced(to - 1, 0, from - 1);
  const after = await compare({
    ...before.experiment,
    schedule: order.map((old) => steps[old]?.line).join('\n'),
  });
  const tooEarly = order.findIndex(
    (old, now) => now < old && happens(before, old) && !happens(after, now),
  );
  const side = steps[order[tooEarly] ?? 0]?.status === 'skipped' ? 0 : 1;
  return after.sides[side].steps[tooEarly]?.reason ?? after;
}
