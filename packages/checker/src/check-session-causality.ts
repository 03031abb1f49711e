/**
 * Session causality, from values alone: a read must not miss any write of its key that is in the
 * session's causal past, at any distance.
 */
import { type Evidence, isBelow } from './evidence.ts';
import { NO_ATTEMPT, type Op, isAfterOwnWrite } from './indexed-history.ts';
import { describeOp, violation, type Violation } from './violation.ts';

const checkedLevels: ReadonlySet<string> = new Set([
  'multi-key-causal',
  'causal',
  'causal-cut',
  'serializable',
]);

export function checkSessionCausality(evidence: Evidence): readonly Violation[] {
  const { indexed, past } = evidence;
  const found: Violation[] = [];
  for (const { level, operations } of indexed.sessions) {
    if (!checkedLevels.has(level)) continue;
    for (const read of operations) {
      if (read.isWrite || read.isExcluded || isAfterOwnWrite(indexed, read)) continue;
      for (const write of indexed.writesOfKey.get(read.key) ?? []) {
        const isKnown = write.session < 0 || past.includes(read.id, write.id);
        if (!isKnown || write.isExcluded || !isBelow(evidence, read, write)) continue;
        const name = guaranteeOf(evidence, read, write);
        found.push(
          violation(name, `${describeOp(read)}, and has ${describeOp(write)} in its past`, [
            write,
            read,
          ]),
        );
        break;
      }
    }
  }
  return found;
}

/** The standard name of the session guarantee that the read breaks. */
function guaranteeOf({ indexed, past }: Evidence, read: Op, write: Op): string {
  const { operations } = indexed;
  const before = operations.filter(({ id }) => id === read.id || past.includes(read.id, id));
  const inSession = before.filter((op) => isOneSession(indexed, op, read));
  if (inSession.includes(write)) return 'read-your-writes';
  const isReadBefore = inSession.some(
    (op) => op.key === read.key && op !== read && op.sources.includes(write.id),
  );
  if (isReadBefore) return 'monotonic-reads';
  const known = inSession.flatMap(({ sources }) => sources).flatMap((id) => operations[id] ?? []);
  const after = known.filter((other) => past.includes(other.id, write.id));
  if (after.some((other) => isOneSession(indexed, other, write))) return 'monotonic-writes';
  const hasRead = after.some((other) =>
    operations.some(
      (op) =>
        isOneSession(indexed, op, other) &&
        op.sources.includes(write.id) &&
        past.includes(other.id, op.id),
    ),
  );
  return hasRead ? 'writes-follow-reads' : 'causality';
}

type Indexed = Evidence['indexed'];

function isOneSession(indexed: Indexed, a: Op, b: Op): boolean {
  if (a.session === b.session || rootOf(indexed, a) === rootOf(indexed, b)) return true;
  return a.attempt !== NO_ATTEMPT && a.attempt === b.attempt;
}

/** Identifies a session across invocations: those chained by a token share one root. */
function rootOf(indexed: Indexed, { attempt, sessionId }: Op): string {
  let invocation = indexed.attempts[attempt]?.invocation;
  if (invocation === undefined) return `client ${sessionId}`;
  const seen = new Set<string>();
  while (invocation.continues !== undefined && !seen.has(invocation.id)) {
    seen.add(invocation.id);
    const before = indexed.invocations.get(invocation.continues);
    if (before === undefined) break;
    invocation = before;
  }
  return `invocation ${invocation.id}`;
}
