/**
 * A hold as the API shows it, with the work that is due and the callers that bypass the hold.
 */
import type { HoldDetail } from '@stormglass/contract';
import { calleeKindOf, calleeOf } from '@stormglass/core';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import { kindOf } from '../catalog/handlers.ts';
import { namesInvokedBy } from '../catalog/invoked-names.ts';
import type { Definition } from '../protocol/program.ts';
import type { AcceptedRuns } from '../runs/accepted-runs.ts';
import type { Holds } from '../runs/holds.ts';
import { idOfLine } from '../runs/run.ts';
import { isoTimeOf } from '../service/calendar.ts';
import type { Hold } from '../tables/records.ts';
import type { Schedules } from '../triggers/schedules.ts';

const DUE_COUNTED_MAX = 10_000;
const NAMED_MAX = 10;

interface Parts {
  readonly holds: Holds;
  readonly catalog: Catalog;
  readonly accepted: AcceptedRuns;
  readonly schedules: Schedules;
  readonly nowMs: () => number;
}

function calleesOf({ functions, dags }: Catalog, caller: Definition): readonly Definition[] {
  if (!('nodes' in caller))
    return namesInvokedBy(caller).flatMap((name) => functions.find(name) ?? dags.find(name) ?? []);
  return caller.nodes.flatMap((node) => {
    const callees = calleeKindOf(node) === 'dag' ? dags : functions;
    return (node.wait === undefined ? callees.named(calleeOf(node)) : undefined) ?? [];
  });
}

/** Warns about the definitions that are not on hold and that run the held one, directly or indirectly. */
function warningOf({ catalog, holds }: Parts, held: Definition): string | undefined {
  const callers = new Map<Definition, Definition[]>();
  for (const caller of [...catalog.dags.all(), ...catalog.functions.all()])
    for (const callee of calleesOf(catalog, caller))
      callers.set(callee, [...(callers.get(callee) ?? []), caller]);
  const reaching = new Set([held]);
  for (const definition of reaching)
    for (const caller of callers.get(definition) ?? []) reaching.add(caller);
  const names = [...reaching].flatMap((definition) =>
    holds.has(idOf(definition)) ? [] : `${kindOf(definition)}s/${definition.name}`,
  );
  if (names.length === 0) return undefined;
  const more = names.length > NAMED_MAX ? ` and ${names.length - NAMED_MAX} more` : '';
  return (
    `A hold does not stop DAG nodes or cloud.invoke calls, so ${held.name} still runs in ` +
    `${names.slice(0, NAMED_MAX).join(', ')}${more}. Put those on hold too.`
  );
}

/** Call on the controller only. */
export async function detailsOfHolds(parts: Parts, all: readonly Hold[]): Promise<HoldDetail[]> {
  if (all.length === 0) return [];
  const { holds, accepted, schedules } = parts;
  const nowMs = parts.nowMs();
  const runs = [...accepted.table.all()].filter((run) => accepted.isWaitingOnHold(run));
  const due = await accepted.timer.dueBy(nowMs, DUE_COUNTED_MAX);
  const missed = schedules.missedOnHold();
  return all.map((hold) => {
    const { target, sinceMs } = hold;
    const definition = target && holds.definitionOf(target);
    const count = (ids: readonly string[]): number =>
      ids.filter((id) => holds.stops(hold, id)).length;
    return {
      ...(target === undefined ? { all: true } : { [target.kind]: (definition ?? target).name }),
      since: isoTimeOf(sinceMs),
      due: {
        runs: count(runs.map(({ program }) => program.id)),
        waits: count(due.map(({ line }) => idOfLine(line))),
        schedules: count(missed.map((trigger) => trigger.target.id)),
      },
      warning: definition && warningOf(parts, definition),
    };
  });
}
