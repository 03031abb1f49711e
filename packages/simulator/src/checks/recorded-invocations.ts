/**
 * The invocations of a simulation, with attempts and answers, in the checkers' format.
 */
import type { Attempt, Invocation } from '@stormglass/checker';
import { type DagEdge, type InvocationId, type NodeId, parseCallAddress } from '@stormglass/core';
import type { AnswerEntry, AttemptEntry, SimHistory } from '../history/history.ts';
import { type Scenario, dagEdges } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';
import { attemptEdgesIn } from './attempt-edges.ts';
import { lostAttemptsIn } from './lost-attempts.ts';

/** All invocations of the scenario's clients, answered or not, and those started by `steer`. */
export function invocationsOf(history: SimHistory, scenario: Scenario): readonly Invocation[] {
  const starts = new Map<InvocationId, AttemptEntry[]>();
  const answers = new Map<InvocationId, (Invocation['answers'][number] & { attempt: number })[]>();
  const answeredAtUs = new Map<InvocationId, number>();
  const undecided = new Set<InvocationId>();
  /** A run may wait for predicted locks before its first attempt, so its request marks its beginning. */
  const requestedAtUs = new Map<InvocationId | undefined, number>();
  for (const entry of history) {
    if (entry.kind === 'attempt') {
      const known = starts.get(entry.invocation);
      if (known === undefined) starts.set(entry.invocation, [entry]);
      else known.push(entry);
    } else if (entry.kind === 'waited') {
      // A request that is sent at the instant of an answer arrives after that answer.
      if (!requestedAtUs.has(entry.invocation))
        requestedAtUs.set(entry.invocation, entry.sinceUs + 1);
    } else if (entry.kind === 'answer') {
      const { invocation, attempts: attempt, results, failure } = entry;
      if (entry.isOutcomeUnknown === true) undecided.add(invocation);
      const status = failure === undefined ? ('ok' as const) : ('failed' as const);
      const thrownBy = throwerOf(history, entry);
      const answer = { status, attempt, results: JSON.stringify([results, failure]), thrownBy };
      if (!answeredAtUs.has(invocation)) answeredAtUs.set(invocation, entry.atUs);
      const known = answers.get(invocation);
      if (known === undefined) answers.set(invocation, [answer]);
      else known.push(answer);
    }
  }
  const tries = triesIn(history);
  const lost = new Set(scenario.machines === undefined ? [] : lostAttemptsIn(history));
  for (const entry of history)
    if (entry.kind === 'commit-refused') lost.add(`${entry.invocation}.${entry.attempt}`);
  // A try that gets the fact of an earlier one has no answer of its own either.
  const excused = new Set(
    history.flatMap((entry) =>
      entry.kind === 'unanswered' || (entry.kind === 'waited' && !entry.isAnswered)
        ? [entry.invocation]
        : [],
    ),
  );
  const invocations = new Map<InvocationId, Invocation>();
  for (const steps of scenario.clients) {
    let last: InvocationId | undefined;
    for (const step of steps) {
      if (step.do !== 'invoke') continue;
      const continues = step.continuesSession === true ? last : undefined;
      const ids = [step.invocation, ...(tries.get(step.invocation) ?? [])];
      // A retry may receive the stored answer of an earlier try.
      const isAnswered = ids.some((id) => answers.has(id));
      const done = ids.find((id) => answers.get(id)?.[0]?.status === 'ok');
      for (const id of ids) {
        const received = answers.get(id) ?? [];
        const hasLost = done !== undefined && done !== id;
        const decisive = undecided.has(id) ? undefined : received[0];
        invocations.set(id, {
          id,
          level: step.level,
          continues,
          edges: pairsOf(dagEdges(scenario, step.dag)),
          // One try takes effect, and the answer names it.
          attempts: attemptsOf(starts.get(id) ?? [], hasLost ? 'none' : decisive, lost),
          // A client that timed out or lost the server is owed no answer.
          asked: received.length === 0 && (isAnswered || excused.has(id)) ? 0 : 1,
          answers: received,
        });
        // A client that lost the server may not have received this answer's token.
        if (received[0]?.status === 'ok') last = excused.has(id) ? undefined : id;
      }
    }
  }
  for (const [id, attempts] of starts) {
    const [first] = attempts;
    if (invocations.has(id) || first === undefined) continue;
    const received = answers.get(id) ?? [];
    invocations.set(id, {
      id,
      level: first.level,
      edges: pairsOf(dagEdges(scenario, first.dag)),
      attempts: attemptsOf(attempts, received[0]),
      asked: received.length,
      answers: received,
    });
  }
  const edgesIn = attemptEdgesIn(history, scenario);
  const withHiddenEdges = ({ id: invocation, edges }: Invocation, attempt: Attempt): Attempt => {
    const all = edgesIn({ invocation, attempt: attempt.number });
    return all.length > edges.length ? { ...attempt, edges: pairsOf(all) } : attempt;
  };
  return Array.from(invocations.values(), (invocation) => ({
    ...invocation,
    attempts: invocation.attempts.map((attempt) => withHiddenEdges(invocation, attempt)),
    begunAtUs: earlierOf(starts.get(invocation.id)?.[0]?.atUs, requestedAtUs.get(invocation.id)),
    answeredAtUs: answeredAtUs.get(invocation.id),
  }));
}

const earlierOf = (startedAtUs: number | undefined, requestedAtUs = Infinity): number | undefined =>
  startedAtUs && Math.min(startedAtUs, requestedAtUs);

/** First try → its retries that appear in the history. */
function triesIn(history: SimHistory): ReadonlyMap<InvocationId, ReadonlySet<InvocationId>> {
  const tries = new Map<InvocationId, Set<InvocationId>>();
  for (const entry of history) {
    if (entry.kind !== 'attempt' && entry.kind !== 'answer' && entry.kind !== 'unanswered')
      continue;
    const { invocation } = entry;
    const first = invocation === undefined ? undefined : stepOfTry(invocation);
    if (invocation === undefined || first === undefined || first === invocation) continue;
    const known = tries.get(first);
    if (known === undefined) tries.set(first, new Set([invocation]));
    else known.add(invocation);
  }
  return tries;
}

/** Only the attempt named by a successful answer committed. With `none`, no attempt did. */
function attemptsOf(
  starts: readonly AttemptEntry[],
  answer: { readonly status: 'ok' | 'failed'; readonly attempt: number } | 'none' | undefined,
  lost?: ReadonlySet<string>,
): readonly Attempt[] {
  const last = starts.at(-1)?.attempt;
  return starts.map(({ invocation, attempt: number }) => {
    if (answer === 'none') return { number, status: 'abandoned' };
    const isCommitted = answer?.status === 'ok' && answer.attempt === number;
    // Without an answer, only the last attempt may have committed.
    const isOpen =
      answer === undefined && number === last && lost?.has(`${invocation}.${number}`) !== true;
    return { number, status: isCommitted ? 'committed' : isOpen ? 'unknown' : 'abandoned' };
  });
}

const pairsOf = (edges: readonly DagEdge[]): Invocation['edges'] =>
  edges.map(({ from, to }) => [from, to] as const);

/** As `invocation.attempt`. */
export const abandonedAttempts = (invocations: readonly Invocation[]): ReadonlySet<string> =>
  new Set(
    invocations.flatMap(({ id, attempts }) =>
      attempts
        .filter(({ status }) => status === 'abandoned')
        .map(({ number }) => `${id}.${number}`),
    ),
  );

/** The abandoned attempts that have flushed nothing. */
export function refusedAttempts(
  entries: SimHistory,
  invocations: readonly Invocation[],
): ReadonlySet<string> {
  const flushed = entries.flatMap((entry) =>
    entry.kind === 'flush' ? [`${entry.invocation}.${entry.attempt}`] : [],
  );
  return abandonedAttempts(invocations).difference(new Set(flushed));
}

/** The node whose error is this answer. Of several that have failed, the history does not tell which. */
function throwerOf(history: SimHistory, answer: AnswerEntry): NodeId | undefined {
  if (answer.failure !== 'function-failed') return undefined;
  const failed = history.flatMap((entry) => {
    const isFailure = entry.kind === 'ended' && entry.outcome.status === 'failed';
    const site = isFailure ? parseCallAddress(entry.call) : undefined;
    const isOwn = site?.invocation === answer.invocation && site.attempt === answer.attempts;
    return isOwn ? [site.node] : [];
  });
  return new Set(failed).size === 1 ? failed[0] : undefined;
}
