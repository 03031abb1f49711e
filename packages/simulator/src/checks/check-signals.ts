/**
 * The promise of `cloud.resume` and `cloud.cancel`: each takes effect once if and only if its sender commits
 * (docs/internals/commits.md#notes).
 */
import type { Key } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { signalKeysOf, type SignalStep } from '../schedule/note-steps.ts';
import type { Meet } from './promises.ts';

/** @param values the keys of the services at rest */
export function* wrongSignal(
  { name, how, fails, flushes = false, startsBeforeMs }: SignalStep,
  history: SimHistory,
  values: ReadonlyMap<Key, string>,
  meet: Meet,
): Iterable<string> {
  const [, mark, , resumes = '0', read] = signalKeysOf(name).map((key) => values.get(key));
  const own = history.filter((entry) => 'name' in entry && entry.name === name);
  const sent = own
    .filter((entry) => entry.kind === 'requested')
    .find(({ what }) => what === 'signal');
  const target = own.find((entry) => entry.kind === 'looked-up');
  const isCommitted = mark !== undefined;
  if (isCommitted && fails && !flushes) yield `${name} has failed, and yet committed`;
  if (!isCommitted && sent?.outcome === 'ok' && (flushes || !fails))
    yield `${name} was answered with success, and has not committed`;
  const after = `after ${name} has ${isCommitted ? '' : 'not '}committed its ${how}`;
  if (Number(resumes) !== Number(isCommitted && how === 'resume'))
    yield `A run was resumed ${resumes} times, ${after}`;
  // A later attempt flushes a mark of its own.
  else if (read !== undefined && (flushes ? read === 'null' : read !== mark))
    yield `The resumed run has read ${read}, although ${name} has written ${mark}`;
  const wanted = isCommitted && how === 'cancel' ? 'cancelled' : 'suspended';
  if (target !== undefined && target.status !== wanted)
    yield `${target.run} is ${target.status ?? 'unknown'}, ${after}`;
  meet("a function's resume takes effect once, with its writes", isCommitted && how === 'resume');
  meet("a function's cancellation ends the run", isCommitted && how === 'cancel');
  meet('a signal waits for the start of its run', isCommitted && startsBeforeMs === undefined);
  meet('a function that fails signals nothing', !flushes && sent?.outcome === 'function-failed');
}
