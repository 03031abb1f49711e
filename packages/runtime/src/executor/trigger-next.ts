/**
 * A function has returned: its result goes to every node that waits for it, directly, or to the
 * scheduler from a sink.
 */
import { toVersionVector, toVersionVectors, type VersionVectors } from '@stormglass/contract';
import {
  type EncodedValue,
  encodeSessionToken,
  emptySession,
  must,
  type NodeId,
  type ProtocolStrategies,
  type Session,
  sessionAtEnd,
  sessionForKeys,
  reportsAllReads,
  versionOf,
} from '@stormglass/core';
import { executorAddress, SCHEDULER } from '../protocol/address.ts';
import { KEYS_PER_TURN_MAX } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { CacheLink } from './cache-link.ts';
import type { Call, LocalAttempt } from './local-attempt.ts';

export const triggerNext = ({
  ports,
  strategies,
  cache,
  call,
  value,
}: {
  readonly ports: Ports;
  readonly strategies: ProtocolStrategies;
  readonly cache: CacheLink;
  readonly call: Call;
  readonly value: EncodedValue | undefined;
}): void => {
  const { local, node } = call;
  const { invocation, attempt } = local;
  const whole = strategies.sessionOfTrigger(call.session);
  const ofNode = { invocation, attempt, node };
  if (local.isSink(node)) {
    const isAlone = local.hasOneSink && whole.reportedBy === undefined;
    const end = (session: Session): void =>
      ports.transport.send(SCHEDULER, {
        type: 'scheduler.sink',
        ...ofNode,
        value,
        ...(isAlone ? summaryOf(session, local) : { session }),
      });
    if (isAlone && reportsAllReads(whole)) cache.end(whole, end);
    else end(isAlone ? sessionAtEnd(whole) : whole);
    return;
  }
  const targets = [...local.outgoing(node).keys()].map((target) => {
    const place = must(local.start.schedule.get(target), `${target} is placed`);
    const isHere = place.worker === call.worker;
    const session = isHere ? whole : sessionFor(local, { from: node, to: target }, whole);
    return { target, executor: place.executor, session };
  });
  if (targets.some(({ session }) => session !== whole)) {
    ports.transport.send(SCHEDULER, { type: 'scheduler.session', ...ofNode, session: whole });
  }
  // Emit all events first: a trigger on this worker starts its function before `send` returns.
  if (local.trace && ports.events.isListening('function.triggered')) {
    for (const { target, session } of targets) emitTriggered(ports, call, target, session, value);
  }
  for (const { target, executor, session } of targets) {
    ports.transport.send(executorAddress(executor), {
      type: 'executor.trigger',
      invocation,
      attempt,
      from: node,
      to: target,
      value,
      session,
    });
  }
};

/** For a read-only session the scheduler needs only the token, which is much smaller to send. */
function summaryOf(
  session: Session,
  { start: { clusterStart } }: LocalAttempt,
): { readonly session: Session; readonly sessionToken?: string } {
  const {
    invocation,
    attempt,
    level,
    reads,
    writes,
    causalContext,
    readRequirements,
    participants,
    commitsAfter,
  } = session;
  const hasOnlyRead = writes.size === 0 && reads.size > 0 && commitsAfter === undefined;
  const isShort = causalContext.size + readRequirements.size <= KEYS_PER_TURN_MAX;
  if (clusterStart === undefined || !hasOnlyRead || !isShort) return { session };
  return {
    session: { ...emptySession(invocation, attempt, level), participants },
    sessionToken: encodeSessionToken(session, clusterStart),
  };
}

const sessionFor = (
  local: LocalAttempt,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  whole: Session,
): Session => {
  if (whole.causalContext.size === 0) return whole;
  const keys = local.keysReadAfter(from, to);
  return keys === undefined ? whole : sessionForKeys(whole, keys, from);
};

const emitTriggered = (
  ports: Ports,
  call: Call,
  target: NodeId,
  session: Session,
  value: EncodedValue | undefined,
): void => {
  const readSet = [...session.reads].map(
    ([key, { version, holders }]) =>
      [key, { version: toVersionVector(version), cache: holders[0] ?? call.worker }] as const,
  );
  const requirements = new Map(
    [...session.readRequirements].map(([key, { clock }]) => [key, clock]),
  );
  ports.events.emit({
    kind: 'function.triggered',
    invocation: call.local.invocation,
    attempt: call.local.attempt,
    worker: call.worker,
    executor: call.executor,
    from: call.node,
    to: target,
    bytes: (value?.length ?? 0) + metadataBytes(session),
    readSet: Object.fromEntries(readSet),
    dependencies: toVersionVectors(requirements),
    writes: writtenVersionsOf(session),
    writeCount: session.writes.size > WRITES_SHOWN_MAX ? session.writes.size : undefined,
  });
};

/** Writes listed in `function.triggered`. Bounded, because every trigger of a chain repeats them. */
const WRITES_SHOWN_MAX = 64;

function writtenVersionsOf({ writes }: Session): VersionVectors | undefined {
  if (writes.size === 0) return undefined;
  const shown = writes.entries().take(WRITES_SHOWN_MAX);
  return toVersionVectors(new Map(shown.map(([key, capsule]) => [key, versionOf(capsule)])));
}

/** Approximate wire size of the session's read metadata: the keys, and 9 bytes per clock entry. */
const metadataBytes = (session: Session): number => {
  let bytes = 0;
  for (const [key, { version }] of session.reads) bytes += key.length + 9 * version.size;
  for (const [key, { clock }] of session.readRequirements) bytes += key.length + 9 * clock.size;
  return bytes;
};
