/**
 * Determines from a checkpoint which calls the run can still make.
 */
import { outerPathsOf } from '@stormglass/core';
import { type GivenOutcomes, STATE, textOf } from '../../protocol/values/given.ts';
import { doneItemsOf } from '../../protocol/values/item-results.ts';

const ITEM_OR_ROUND = /^(.*)\[(\d+)\]$/su;

export class UnfinishedCalls {
  readonly #checkpoint: GivenOutcomes;
  #inProgress: ReadonlySet<string> | undefined;
  readonly #doneItems = new Map<string, readonly (readonly [number, number])[]>();

  constructor(checkpoint: GivenOutcomes) {
    this.#checkpoint = checkpoint;
  }

  /** Whether the checkpoint lies inside the call at this path. */
  isInProgress(path: string | undefined): boolean {
    if (path === undefined) return false;
    this.#inProgress ??= new Set(this.#checkpoint.keys().flatMap(outerPathsOf));
    return this.#inProgress.has(path);
  }

  /** Whether the call at this path, or a call that encloses it, has ended. */
  isPassed(path: string): boolean {
    return [path, ...outerPathsOf(path)].some((one) => this.#hasEnded(one));
  }

  #hasEnded(path: string): boolean {
    const given = this.#checkpoint.get(path);
    if (given !== undefined) return given.status !== 'waiting';
    const [, node, digits] = ITEM_OR_ROUND.exec(path) ?? [];
    if (node === undefined) return false;
    const index = Number(digits);
    if (index < Number(textOf(this.#checkpoint.get(node + STATE.round)) ?? 0)) return true;
    const done = this.#doneItems.get(node) ?? doneItemsOf(this.#checkpoint, node)?.ranges ?? [];
    this.#doneItems.set(node, done);
    return done.some(([from, to]) => from <= index && index < to);
  }
}
