// Metamorphic tests: changes to a history that must preserve its verdict.
import { Session as Inspector } from 'node:inspector/promises';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkCausal } from './check-causal.ts';
import { checkCausalMemory } from './check-causal-memory.ts';
import { checkHistory } from './check-history.ts';
import type { Operation, RecordedHistory, Session } from './history.ts';
import { causalRecord } from './testkit/causal-record.ts';
import { smallCases } from './testkit/small-histories.ts';

const verdictOf = (history: RecordedHistory): string => {
  const { cc, ccv } = checkCausal(history);
  const cm = checkCausalMemory(history);
  const promises = checkHistory(history).map((one) => one.class);
  return JSON.stringify([cc.length > 0, ccv.length > 0, cm.length > 0, promises.toSorted()]);
};

function mapOperations(
  history: RecordedHistory,
  map: (one: Operation) => Operation,
): RecordedHistory {
  const sessions = history.sessions.map((session) => ({
    ...session,
    operations: session.operations.map((operation) => map(operation)),
  }));
  return { ...history, sessions };
}

describe('small histories', () => {
  test('[CT1] other names for keys, sessions and values', () => {
    const renamed = (operation: Operation): Operation => {
      const key = operation.key === 'x' ? '__proto__' : 'constructor';
      return operation.kind === 'write'
        ? { ...operation, key, value: `of ${operation.value}` }
        : { ...operation, key, values: operation.values?.map((value) => `of ${value}`) };
    };
    fc.assert(
      fc.property(smallCases(7), ({ recorded }) => {
        const other = mapOperations(recorded, renamed);
        const named = other.sessions.map((session) => ({ ...session, id: `the ${session.id}` }));
        expect(verdictOf({ ...other, sessions: named })).toBe(verdictOf(recorded));
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  test('[CT2] without a session whose writes nobody read, a good history stays good', () => {
    fc.assert(
      fc.property(smallCases(7), fc.nat({ max: 2 }), ({ recorded }, at) => {
        const gone = recorded.sessions[at];
        const others = recorded.sessions.filter((session) => session !== gone);
        if (gone === undefined || gone.kind === 'function' || isReadBy(gone, others)) return;
        const { cc, ccv } = checkCausal(recorded);
        const without = checkCausal({ ...recorded, sessions: others });
        if (cc.length === 0) expect(without.cc).toEqual([]);
        if (ccv.length === 0) expect(without.ccv).toEqual([]);
      }),
      { numRuns: 500, seed: 2 },
    );
  });

  test('[CC1] [CCV1] [CM1] CCv and CM both imply CC', () => {
    fc.assert(
      fc.property(smallCases(9), ({ recorded }) => {
        const { cc, ccv } = checkCausal(recorded);
        if (cc.length === 0) return;
        expect(ccv).not.toEqual([]);
        expect(checkCausalMemory(recorded)).not.toEqual([]);
      }),
      { numRuns: 500, seed: 3 },
    );
  });
});

function isReadBy({ operations }: Session, others: readonly Session[]): boolean {
  const written = new Set(
    operations.flatMap((operation) => (operation.kind === 'write' ? [operation.value] : [])),
  );
  return others.some((session) =>
    session.operations.some(
      (operation) =>
        operation.kind === 'read' && operation.values?.some((value) => written.has(value)) === true,
    ),
  );
}

describe('long histories of a causal store', () => {
  test('[CC1] [CCV1] are good, and one read turned to a replaced value makes them bad', () => {
    const history = causalRecord({ operations: 2_000, sessions: 4, keys: 5, seed: 1 });
    expect(checkCausal(history)).toEqual({ cc: [], ccv: [] });
    const [first] = history.sessions;
    const own = first?.operations ?? [];
    const last = own.findLastIndex(({ kind }) => kind === 'read');
    const read = own[last];
    const old = own.find((one) => one.kind === 'write' && one.key === read?.key);
    if (first === undefined || read?.kind !== 'read' || old?.kind !== 'write') {
      throw new Error('The history has no such read');
    }
    const turned = own.with(last, { ...read, values: [old.value] });
    const sessions = history.sessions.with(0, { ...first, operations: turned });
    expect(checkCausal({ ...history, sessions }).cc[0]?.class).toBe('overwritten-read');
  });

  test('[CT3] eight times the operations take about eight times the calls', async () => {
    const callsFor = (operations: number): Promise<number> => {
      const history = causalRecord({ operations, sessions: 8, keys: 20, seed: 2 });
      return callsOf(() => expect(checkCausal(history).ccv).toEqual([]));
    };
    // The ratio is 8 for linear growth and 64 for quadratic.
    const ratio = (await callsFor(16_000)) / (await callsFor(2_000));
    expect(ratio).toBeGreaterThan(4);
    expect(ratio).toBeLessThan(16);
  });
});

/** Counts the calls of the checker's functions. Unlike CPU time, that does not depend on the machine's load. */
async function callsOf(check: () => void): Promise<number> {
  const inspector = new Inspector();
  inspector.connect();
  try {
    await inspector.post('Profiler.enable');
    await inspector.post('Profiler.startPreciseCoverage', { callCount: true });
    check();
    const { result } = await inspector.post('Profiler.takePreciseCoverage');
    return result
      .filter(({ url }) => url.includes('/checker/src/'))
      .flatMap(({ functions }) => functions)
      .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
  } finally {
    inspector.disconnect();
  }
}
