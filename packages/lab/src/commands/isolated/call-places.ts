/**
 * Finds the file and the line of each access in an interleaving. The markers of a trace know only a
 * function's own source, so this plays the interleaving once more, and looks at the stack of each request.
 */
import { type Experiment, scheduleLines } from '@stormglass/contract/lab';
import { parseCallAddress, segmentOfId } from '@stormglass/core';
import { callerOf } from '@stormglass/functions/page';
import type { CloudRequest, FunctionHost } from '@stormglass/runtime';
import type { LabCode, SessionFunctions } from '../../play/lab-session.ts';
import { openSession } from '../../play/play-experiment.ts';
import type { StoryAccess } from '../../races/race-story.ts';

/** Function → a key of its `files`, or the empty name for its source → the path in the folder. */
export type SourcePaths = Readonly<Record<string, Readonly<Record<string, string>>>>;

interface Answered {
  readonly step: number;
  readonly run: string;
  readonly node: string;
  readonly request: CloudRequest;
  readonly place: string | undefined;
}

function isRequestOf({ operation, key }: StoryAccess, request: CloudRequest): boolean {
  const isScan = request.type === 'query' || request.type === 'count';
  if (operation === 'list') return isScan || (request.type === 'list' && request.prefix === key);
  if (request.type === 'get') return operation === 'get' && request.keys.includes(key);
  const type = operation === 'all' ? 'siblings' : operation;
  return request.type === type && 'key' in request && request.key === key;
}

function watched(
  host: FunctionHost,
  paths: SourcePaths,
  onAnswered: (one: Omit<Answered, 'step'>) => void,
): FunctionHost {
  const start: FunctionHost['start'] = (call, listener) => {
    const { invocation = '', node = '' } = parseCallAddress(call.id) ?? {};
    const { run } = segmentOfId(invocation);
    const updates = new Map<string, string | undefined>();
    const placeOf = (request: CloudRequest): string | undefined => {
      // The put of an update is made later, when the stack no longer has its caller.
      if (request.type === 'put' && request.isValidated) return updates.get(request.key);
      const { file = '', line } = callerOf(call.definition);
      const path = paths[call.definition.name]?.[file];
      const place = line === undefined || path === undefined ? undefined : `${path}:${line}`;
      if (request.type === 'get' && request.isValidated) updates.set(request.keys[0] ?? '', place);
      return place;
    };
    host.start(call, {
      log: (level, text) => listener.log(level, text),
      finished: (outcome) => listener.finished(outcome),
      request: (request, reply) => {
        const place = placeOf(request);
        listener.request(request, (answer) => {
          onAnswered({ run, node, request, place });
          reply(answer);
        });
      },
    });
  };
  return { start, cancel: host.cancel, pinnedFunctions: host.pinnedFunctions, close: host.close };
}

/** Plays the experiment's schedule. A place is like `lib/stock.js:4`. */
export async function traceCallPlaces(
  experiment: Experiment,
  code: LabCode,
  paths: SourcePaths,
): Promise<(access: StoryAccess) => string | undefined> {
  const answered: Answered[] = [];
  let step = 0;
  class PageFunctions implements SessionFunctions {
    readonly #own = new code.PageFunctions();

    createHost(ports: Parameters<SessionFunctions['createHost']>[0]): FunctionHost {
      // Markers would shift the columns by which an artifact's map finds the author's file.
      const host = this.#own.createHost({ ...ports, tellsLines: false });
      return watched(host, paths, (one) => answered.push({ ...one, step }));
    }

    readonly untilQuiet = () => this.#own.untilQuiet();
    readonly close = () => this.#own.close();
  }
  const session = await openSession(experiment, { ...code, PageFunctions }, { isTraced: false });
  try {
    for (const line of scheduleLines(experiment.schedule)) {
      step += 1;
      await session.take(line);
    }
  } finally {
    session.close();
  }
  return (access) => {
    const own = answered.filter(
      (one) => one.step === access.step && one.run === access.run && one.node === access.node,
    );
    // The rows of a query are reads too.
    return (
      own.find(({ request }) => isRequestOf(access, request)) ??
      own.find(({ request }) => request.type === 'query' && access.operation === 'get')
    )?.place;
  };
}
