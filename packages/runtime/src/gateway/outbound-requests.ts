/**
 * Handles `fetch`, `cloud.hmac` and `cloud.resumeUrl` for the functions that run on this machine. Each
 * request comes through the scheduler, so only requests from attempts in progress arrive here.
 */
import { fullestOf, type Usage } from '@stormglass/contract';
import { type InvocationId, MAIN_SPACE, segmentOfId, type SpaceId } from '@stormglass/core';
import { RECORDED_BYTES_MAX, runLimitsOf, WAIT_STALL_MS } from '../limits.ts';
import type { ChunkListener, FetchService, ResponseKeeper } from '../ports/fetch-service.ts';
import type { Ports } from '../ports/ports.ts';
import { SCHEDULER } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import { PARTS_UNAVAILABLE } from '../protocol/values/item-results.ts';
import { fetchFailed } from '../protocol/values/outbound.ts';
import { RetainedCall } from './retained-call.ts';
import { type Requester, RunRequests } from './run-requests.ts';
import type { ReplayListener } from '../protocol/values/replay.ts';

const UNCONNECTED = fetchFailed('Requests cannot be sent from here.', 'not-sent');

export class OutboundRequests {
  readonly #ports: Ports;
  readonly #runs = new Map<InvocationId, RunRequests>();
  readonly #keepers = new Map<SpaceId, ResponseKeeper>();
  readonly #replays = new Map<InvocationId, ReplayListener>();
  readonly #listeners = new Map<InvocationId, ChunkListener>();
  readonly #retained = new Map<InvocationId, RetainedCall>();
  #service: FetchService | undefined;
  #isClosed = false;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** The size of the recorded responses of the run that has recorded the most. */
  get recorded(): Usage {
    const limit = RECORDED_BYTES_MAX;
    const all = this.#runs.entries().map(([of, run]) => ({ used: run.recordedBytes, limit, of }));
    return fullestOf([{ used: 0, limit }, ...all]) ?? { used: 0, limit };
  }

  /** Until this is called, every request fails. */
  connect(service: FetchService): void {
    this.#service = service;
    this.#isClosed = false;
  }

  /** Whether the owner has said that requests to this host change nothing that matters. */
  isHarmless(space: SpaceId, host: string): boolean {
    return this.#service?.isHarmless?.(space, host) === true;
  }

  /** Gives the space's responses to `keeper` until the returned function is called. */
  keepWith(space: SpaceId, keeper: ResponseKeeper): () => void {
    this.#keepers.set(space, keeper);
    return () => {
      if (this.#keepers.get(space) === keeper) this.#keepers.delete(space);
    };
  }

  /** Gives the run's chunks to `listener` until the returned function is called. */
  listen(invocation: InvocationId, listener: ChunkListener): () => void {
    this.#listeners.set(invocation, listener);
    return () => void this.#listeners.delete(invocation);
  }

  /** Lets `listener` answer the steps of a replay until the returned function is called. */
  replayWith(invocation: InvocationId, listener: ReplayListener): () => void {
    this.#replays.set(invocation, listener);
    return () => void this.#replays.delete(invocation);
  }

  /**
   * Retains a synchronous call's request records. Call before the call begins. The returned function stops
   * retaining and returns the records.
   */
  retain(call: InvocationId): () => Readonly<Pick<RetainedCall, 'records' | 'hasStreamed'>> {
    const retained = new RetainedCall();
    this.#retained.set(call, retained);
    return () => {
      this.#retained.delete(call);
      return retained;
    };
  }

  onOutbound(asked: MessageOf<'outbound'>): void {
    const { ask, request, space = MAIN_SPACE } = asked;
    // The scheduler handles what concerns locks, validation and polling itself.
    if (this.#isClosed || ask.type === 'lock' || ask.type === 'end-reads') return;
    if (ask.type === 'reread' || ask.type === 'waiting' || ask.type === 'mismatch') return;
    const service = this.#service;
    const answer = (message: RoleMessage): void => {
      if (!this.#isClosed) this.#ports.transport.send(asked.from, message);
    };
    if (ask.type === 'replay') {
      void this.#replays
        .get(asked.invocation)?.({ ...ask, attempt: asked.attempt, path: asked.node })
        .then((given) => answer({ type: 'executor.replayed', request, answer: given }));
    } else if (ask.type === 'abort') void this.#runs.get(asked.invocation)?.abort(asked);
    else if (ask.type === 'chunk' || ask.type === 'hang-up') {
      const listener = this.#listeners.get(asked.invocation);
      const retained = this.#retained.get(asked.invocation);
      if (retained !== undefined && ask.type === 'chunk') retained.hasStreamed = true;
      const written = ask.type === 'chunk' ? listener?.write(ask.chunk) : listener?.hungUp;
      void Promise.resolve(written).then((isOpen) =>
        answer({ type: 'executor.streamed', request, isOpen: isOpen === true }),
      );
    } else if (ask.type === 'link') {
      void this.link(space, asked.invocation, ask.path).then((outcome) =>
        answer({ type: 'executor.linked', request, outcome }),
      );
    } else if (ask.type === 'parts') {
      const loaded = this.#keepers.get(space)?.loadParts(asked.invocation, ask.parts);
      void Promise.resolve(loaded ?? { failure: PARTS_UNAVAILABLE }).then((outcome) =>
        answer({ type: 'executor.parts-loaded', request, outcome }),
      );
    } else if (ask.type === 'sent-list') {
      void Promise.resolve(service && this.#runOf(asked, service).sent()).then((sent) =>
        answer({ type: 'executor.sent-list', request, list: sent?.get(ask.list) }),
      );
    } else if (ask.type === 'next-try') {
      const noted = this.#runs.get(asked.invocation)?.noteNextTry(ask.call, asked.attempt);
      void Promise.resolve(noted).then(
        (isSaved) => isSaved !== false && answer({ type: 'executor.noted', request }),
      );
    } else if (ask.type === 'shield' || ask.type === 'returned') {
      const run = service && this.#runOf(asked, service);
      const saved =
        ask.type === 'shield' ? run?.shield(asked.node) : run?.noteReturned(asked.node, ask.value);
      void Promise.resolve<unknown>(saved).then(
        (isSaved) => isSaved !== false && answer({ type: 'executor.noted', request }),
      );
    } else if (service === undefined) {
      const refused = { request, outcome: UNCONNECTED };
      answer(
        ask.type === 'hmac'
          ? { type: 'executor.signed', ...refused }
          : { type: 'executor.fetched', ...refused, isReplayed: false },
      );
    } else if (ask.type === 'hmac') {
      void service
        .hmac(space, ask)
        .then((outcome) => answer({ type: 'executor.signed', request, outcome }));
    } else {
      const run = this.#runOf(asked, service);
      void (ask.type === 'read' ? run.read(asked, ask) : run.fetch(asked, ask)).then(
        (fetched) => fetched && answer({ type: 'executor.fetched', request, ...fetched }),
      );
    }
  }

  onEnd(end: MessageOf<'outbound-end'>): void {
    const { invocation, attempt, space } = end;
    // An accepted run may have records from an earlier try, even if this try has made no request.
    const run =
      attempt === undefined || this.#service === undefined
        ? this.#runs.get(invocation)
        : this.#runOf({ invocation, space, trace: false }, this.#service);
    run?.end(end);
    this.#runs.delete(invocation);
    if (attempt === undefined) return;
    const results = Promise.all([
      end.judged && run?.judgeEnd(end.judged, attempt),
      run?.sent(),
      end.wantsRequests ? run?.requests() : undefined,
    ]);
    void results.then(([judged, sent, requests]) =>
      this.#ports.transport.send(SCHEDULER, {
        type: 'scheduler.outbound-ended',
        invocation,
        ...(end.wantsSent && { sent: sent?.all() }),
        ...(requests && { requests }),
        ...judged,
      }),
    );
  }

  /**
   * Stops answering and recording requests. Call before closing the sender, so that a run that resumes after
   * the next start has not failed because of the shutdown.
   */
  close(): void {
    this.#isClosed = true;
    for (const run of this.#runs.values()) run.end({ isCutShort: true });
    this.#runs.clear();
  }

  /** The answer to `cloud.resumeUrl` in this run. */
  async link(
    space: SpaceId,
    invocation: InvocationId,
    path: string,
  ): Promise<MessageOf<'executor.linked'>['outcome']> {
    const link = await this.#service?.resumeUrl?.(space, segmentOfId(invocation).run, path);
    if (link !== undefined) return link;
    return { failure: { type: 'unavailable', detail: 'Links cannot be created here.' } };
  }

  /** Reports the wait to the call periodically, because the call may time out before the save ends. */
  #tellOfSave(saved: Promise<unknown>, requester: () => Requester | undefined): void {
    const { timers, transport } = this.#ports;
    const tell = (): void => {
      const waiting = requester();
      if (waiting === undefined) return;
      transport.send(waiting.from, { type: 'executor.saving', request: waiting.request });
      cancel = timers.after(WAIT_STALL_MS, tell);
    };
    let cancel = timers.after(WAIT_STALL_MS, tell);
    const stop = (): void => cancel();
    void saved.then(stop, stop);
  }

  #runOf(
    asked: Pick<MessageOf<'outbound'>, 'invocation' | 'trace' | 'space'>,
    service: FetchService,
  ): RunRequests {
    const { invocation, trace, space = MAIN_SPACE } = asked;
    const limits = runLimitsOf(asked.space);
    const keeper = this.#keepers.get(space);
    const run =
      this.#runs.get(invocation) ??
      new RunRequests({
        space,
        invocation,
        trace,
        limits,
        service,
        keeper: keeper && (this.#retained.get(invocation)?.tap(keeper) ?? keeper),
        tellOfSave: (saved, requester) => this.#tellOfSave(saved, requester),
        timers: this.#ports.timers,
        tellKeptBack: ({ from, request }, isKeptBack) =>
          this.#ports.transport.send(from, { type: 'executor.kept-back', request, isKeptBack }),
        onWrongReuse: (attempt) =>
          this.#ports.transport.send(SCHEDULER, {
            type: 'scheduler.outbound-taken',
            invocation,
            attempt,
          }),
        onRefused: (failure) =>
          this.#ports.transport.send(SCHEDULER, {
            type: 'scheduler.outbound-refused',
            invocation,
            failure,
          }),
      });
    this.#runs.set(invocation, run);
    return run;
  }
}
