/**
 * After a restart: what earlier servers have accepted is known again, and what had not ended is run.
 */
import type { InvocationAnswer } from '@stormglass/runtime';
import { ignoreRefusal } from '@stormglass/runtime';
import { unversionedProgram } from '../catalog/catalog.ts';
import { parseProgram, type Program } from '../catalog/program.ts';
import type { ServerContext } from '../server-context.ts';
import type { AcceptedInvocation } from './accepted-invocations.ts';
import { runOf } from './invocation-record.ts';
import { outcomeOfAnswer } from './outcome-of-answer.ts';

type Surroundings = Pick<ServerContext, 'accepted' | 'book' | 'catalog' | 'cluster' | 'history'>;

/** Resolves when all of them are known; those that run may still run. */
export async function resumeAccepted(surroundings: Surroundings): Promise<void> {
  const { accepted, history } = surroundings;
  const all = await accepted.load();
  const kept = new Set(
    all.length === 0
      ? []
      : await history
          .reader()
          ?.known(all.map(({ id }) => id))
          .catch(ignoreRefusal),
  );
  await Promise.all(Array.from(kept, (id) => accepted.forget(id)));
  for (const one of all)
    if (!kept.has(one.id)) await resume(surroundings, one).catch(ignoreRefusal);
}

/** An earlier release kept the DAG of then with each invocation, and nowhere else. */
async function programOf(
  { catalog }: Surroundings,
  { program, target }: AcceptedInvocation,
): Promise<Program> {
  if (program !== undefined) return parseProgram(program);
  const unversioned = unversionedProgram(target);
  if (target.kind === 'dag' && (await catalog.dags.version(unversioned)) === undefined)
    await catalog.dags.archive(target.dag);
  return unversioned;
}

/** It may have taken effect without the server learning of it: storage knows. */
async function resume(surroundings: Surroundings, stored: AcceptedInvocation): Promise<void> {
  const { accepted, book, cluster, history } = surroundings;
  const { id, target, startedAtMs, consistency, request } = stored;
  const program = await programOf(surroundings, stored);
  const ordinal = stored.ordinal ?? book.nextOrdinal(startedAtMs);
  const restore = (answer: InvocationAnswer): void => {
    const ended = {
      id,
      ordinal,
      target,
      program,
      startedAtMs,
      consistency,
      arguments: request?.arguments ?? stored.arguments,
    };
    const record = book.restore(ended, outcomeOfAnswer(answer));
    if (history.isRecording) history.addRun(runOf(record, true));
  };
  if (stored.answer !== undefined) restore(stored.answer);
  if (request === undefined) return;
  const { arguments: args, identity, ...options } = request;
  const claim = await cluster.claim(identity, id);
  if (claim.status === 'new') {
    const claimed = { identity, id };
    book.start(target, args, { ...options, consistency, claimed, startedAtMs, ordinal, program });
  } else if (claim.status === 'answered') {
    await accepted.ended(claim.answer, args);
    restore(claim.answer);
  }
}
