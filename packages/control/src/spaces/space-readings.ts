/**
 * Measures the budgets and the backlog of one space's services. The cost is proportional to the queued and
 * overdue work.
 */
import { type Backlog, fullestOf, type Readings, type Usage } from '@stormglass/contract';
import type { Catalog } from '../catalog/catalog.ts';
import type { RunDirectory } from '../directory/run-directory.ts';
import type { AcceptedRuns } from '../runs/accepted-runs.ts';
import type { NoteRuns } from '../triggers/note-runs.ts';
import type { Schedules } from '../triggers/schedules.ts';
import type { Holds } from '../runs/holds.ts';

/** A timer may be this late without counting as overdue. */
const GRACE_MS = 1_000;
const OVERDUE_COUNTED_MAX = 10_000;

interface ReadParts {
  readonly accepted: AcceptedRuns;
  readonly catalog: Catalog;
  readonly holds: Holds;
  readonly runs: RunDirectory;
  readonly schedules: Schedules;
  readonly noteRuns: NoteRuns;
  readonly nowMs: () => number;
}

const backlogOf = (timesMs: readonly number[], nowMs: number): Backlog => ({
  count: timesMs.length,
  oldestMs: timesMs.reduce((ms, sinceMs) => Math.max(ms, nowMs - sinceMs), 0),
});

function longestLineOf({ accepted, catalog }: ReadParts): Usage {
  const limit = accepted.dispatch.budgets.heldMax;
  const lines = accepted.limits.longestLines().map(([id, used]) => ({ id, used, limit }));
  const { id = '', used = 0 } = fullestOf(lines) ?? {};
  if (used === 0) return { used, limit };
  const named = { id, name: '', version: 0 };
  return { used, limit, of: (catalog.dags.newest(named) ?? catalog.functions.newest(named))?.name };
}

/** Call on the controller only. */
export async function readingsOfSpace(parts: ReadParts): Promise<Readings> {
  const { accepted, holds, runs, schedules, noteRuns } = parts;
  const nowMs = parts.nowMs();
  const { load, budgets } = accepted.dispatch;
  const [queued, held, onHold]: [number[], number[], number[]] = [[], [], []];
  for (const run of accepted.table.all(true)) {
    const { state, saved } = run;
    const sinceMs = saved.waiting?.segmentAtMs ?? saved.startedAtMs;
    if (accepted.isWaitingOnHold(run)) onHold.push(sinceMs);
    else if (state.status === 'held') held.push(sinceMs);
    else if (state.status === 'queued' || state.status === 'paused') queued.push(sinceMs);
  }
  return {
    budgets: {
      queue: { used: load.waiting, limit: budgets.waitingMax },
      'queue-bytes': { used: load.characters, limit: budgets.charactersMax },
      held: longestLineOf(parts),
      'to-do': runs.groups.failed.usage,
    },
    work: {
      queued: backlogOf(queued, nowMs),
      held: backlogOf(held, nowMs),
      holds: backlogOf(
        holds.all().map(({ sinceMs }) => sinceMs),
        nowMs,
      ),
      'on-hold': backlogOf(onHold, nowMs),
      schedules: backlogOf(schedules.overdueSince(nowMs - GRACE_MS), nowMs),
      notes: backlogOf(noteRuns.undeliveredSince(), nowMs),
      overdue: await accepted.timer.overdue(nowMs - GRACE_MS, OVERDUE_COUNTED_MAX),
    },
  };
}
