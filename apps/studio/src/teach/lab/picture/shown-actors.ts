/** The calls that the picture shows. A pane lists all blocks of a run, so they need only one. Pure. */
import type { Experiment } from '@stormglass/contract/lab';
import { isBlockCall } from '../../../inspect/step/code/block-lines.tsx';
import { type Actor, isWaiting } from '../play/actors.ts';

/** A run keeps the blocks that wait, or else the one that has acted last. */
export function shownActorsOf({ functions }: Experiment, actors: readonly Actor[]): Actor[] {
  const blocks = actors.filter(({ dag, node }) => isBlockCall({ ...dag, functions }, node));
  return actors.flatMap((actor) => {
    if (!blocks.includes(actor)) return actor;
    const own = blocks.filter(({ run }) => run === actor.run);
    const latest = own.reduce((a, b) => (b.lastStep >= a.lastStep ? b : a));
    const waiting = own.filter(isWaiting);
    if (actor !== (waiting[0] ?? latest)) return waiting.includes(actor) ? actor : [];
    // The pane stays that of the step which has just been taken.
    const { id, lastStep } = waiting.includes(latest) ? actor : latest;
    return { ...actor, id, lastStep };
  });
}
