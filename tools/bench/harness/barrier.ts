/**
 * The barrier between a run and a look at it. No run waits for the log, and a request waits for it for two
 * seconds at most, so on a busy machine a trace or a search of the history can lag behind an answer.
 */
import type { InvocationPage, InvocationStatus } from '@stormglass/client';
import { missingEvents } from '@stormglass/contract';
import { must } from '@stormglass/core';
import { waitUntil } from './child-server.ts';
import type { StreamEvent } from './stream-event.ts';

/** Only a hang reaches this. */
const WAIT_MS_MAX = 90_000;
const PAGE_LENGTH = 200;

/** No event will follow a trace with one of these. */
const FINAL: ReadonlySet<string | undefined> = new Set([
  missingEvents.untraced,
  missingEvents.nothingRan,
  missingEvents.cutOff,
]);

interface Trace extends Pick<InvocationStatus, 'status' | 'waits'> {
  readonly events: readonly StreamEvent[];
  readonly missing?: string;
}

type Get = (path: string) => Promise<{ readonly status: number; readonly body: unknown }>;

/** Whether a run that has ended or is suspended has the event that says so. All its causes come before it. */
function isLogged({ status, waits, events, missing }: Trace): boolean {
  if (FINAL.has(missing)) return true;
  if (status !== 'suspended') return events.some(({ kind }) => kind === 'invocation.finished');
  const turn = events.findLast(({ kind }) => /^invocation\.(?:started|suspended)$/u.test(kind));
  // A run that only waits for its time has not begun.
  return turn === undefined ? waits?.length === 0 : turn.kind === 'invocation.suspended';
}

export class Barrier {
  readonly #get: Get;
  /** The path of the space's invocations. */
  readonly #path: string;
  readonly #since = new Date().toISOString();
  readonly #ended = new Set<string>();

  constructor(get: Get, space?: string) {
    this.#get = get;
    this.#path = `/api/v1${space === undefined ? '' : `/spaces/${space}`}/invocations`;
  }

  /** All events of a run that has ended or is suspended; those so far of a run in progress. */
  async trace(id: string): Promise<readonly StreamEvent[]> {
    const isReadable = (trace: Trace): boolean => trace.status === 'running' || isLogged(trace);
    return (await this.#traceWhen(id, 'its last event', isReadable)).events;
  }

  /** Waits for the run's first event with these fields. */
  async event(id: string, fields: Partial<StreamEvent>): Promise<StreamEvent> {
    const find = ({ events }: Trace) =>
      events.find((event) => Object.entries(fields).every(([name, is]) => event[name] === is));
    const hasIt = (trace: Trace): boolean => find(trace) !== undefined;
    return must(find(await this.#traceWhen(id, JSON.stringify(fields), hasIt)), 'the event');
  }

  /**
   * Waits until the runs have ended or are suspended, their events are in the log, and the history has them.
   *
   * @param ids by default every run that has started since this object was made. A run of `cloud.start` or of
   *   a key trigger starts a moment after its cause, so only its id is sure to include it.
   */
  async settled(ids: readonly string[]): Promise<void> {
    if (ids.length > 0) return this.#settle(ids);
    // A run may resume one that was found at rest.
    for (let before = ''; ;) {
      const runs = await this.#runs();
      const now = runs.map(({ invocation, status }) => `${invocation} ${status}`).join();
      if (now === before && runs.every(({ status }) => status !== 'running')) return;
      before = now;
      // Marks are complete only with the run's last event, which saves reading most traces.
      const open = runs.filter(({ marks }) => marks === undefined || marks.incomplete === true);
      await this.#settle(open.map(({ invocation }) => invocation));
    }
  }

  async #settle(ids: readonly string[]): Promise<void> {
    const isAtRest = (trace: Trace): boolean => trace.status !== 'running' && isLogged(trace);
    for (const id of ids.filter((each) => !this.#ended.has(each))) {
      const { status } = await this.#traceWhen(id, 'an end or a suspension', isAtRest);
      if (status !== 'suspended') this.#ended.add(id);
    }
  }

  async #runs(cursor?: string): Promise<InvocationPage['invocations']> {
    const query = {
      from: this.#since,
      limit: String(PAGE_LENGTH),
      with: 'marks',
      ...(cursor && { cursor }),
    };
    const page = await this.#read<InvocationPage>(`?${new URLSearchParams(query).toString()}`);
    return [
      ...page.invocations,
      ...(page.cursor === undefined ? [] : await this.#runs(page.cursor)),
    ];
  }

  async #traceWhen(id: string, what: string, isDone: (trace: Trace) => boolean): Promise<Trace> {
    let trace!: Trace;
    await waitUntil(`the trace of ${id} has ${what}`, WAIT_MS_MAX, async () => {
      trace = await this.#read<Trace>(`/${id}/trace`);
      return isDone(trace);
    });
    return trace;
  }

  async #read<Body>(path: string): Promise<Body> {
    const { status, body } = await this.#get(this.#path + path);
    if (status !== 200) throw new Error(`GET ${this.#path}${path}: ${JSON.stringify(body)}`);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- parsing would drop unknown fields
    return body as Body;
  }
}
