/**
 * Serves the `cloud.start`, `cloud.resume` and `cloud.cancel` requests of one call. Each is checked
 * immediately, and then waits in the session for the commit.
 */
import {
  fail,
  type Failure,
  type InvocationId,
  lengthOfStart,
  type Parameter,
  recordStart,
  type Result,
  type Signal,
  type Start,
  START_LIMITS,
  startsFailure,
  startTimeOf,
  succeed,
} from '@stormglass/core';
import { runLimitsOf } from '../../limits.ts';
import { noteIdOf } from '../../messaging/note-id.ts';
import { type Clock, latestMsOf } from '../../ports/clock.ts';
import type { CloudRequest } from '../../ports/function-host.ts';
import { argumentErrorOf } from '../attempt/callees.ts';
import { type Call, controllerMsAt } from '../attempt/local-attempt.ts';
import type { SchedulerRequests } from './scheduler-requests.ts';

type Request = Extract<CloudRequest, { type: 'start' }>;

export interface StartsOptions {
  readonly requests: SchedulerRequests;
  readonly clock: Clock;
}

const COUNT_DIGITS = String(START_LIMITS.countMax).length;

export class Starts {
  readonly #options: StartsOptions;
  readonly #call: Call;
  /** The starts so far, by name. */
  readonly #counts = new Map<string, number>();
  /** The total length of the starts' arguments. The commit checks the total over all calls. */
  #length = 0;
  #signals = 0;
  #isAborted = false;

  constructor(options: StartsOptions, call: Call) {
    this.#options = options;
    this.#call = call;
  }

  /** `then` does not run if the call is stopped first. */
  start(request: Request, then: (started: Result<InvocationId>) => void): void {
    const { requests } = this.#options;
    const call = this.#call;
    const { local, path } = call;
    const { name } = request;
    const count = this.#counts.get(name) ?? 0;
    this.#counts.set(name, count + 1);
    // The id excludes the attempt and the retry, so that a start that was flushed is not made twice. It
    // includes the segment, since a sub-DAG that is retried after its wait makes its calls again.
    const id = noteIdOf(
      `${call.recorded?.invocation ?? local.invocation} ${path} ${name} ${count}`,
    );
    const check = (): void =>
      requests.parametersOf(local, call, name, (parameters) => {
        if (!this.#isAborted)
          then(parameters.ok ? this.#record(id, request, parameters.value) : parameters);
      });
    this.#whenCounted(check);
  }

  /** `then` does not run if the call is stopped first. */
  signal(
    request: Extract<CloudRequest, { type: 'resume' | 'cancel' }>,
    then: (failure: Failure | undefined) => void,
  ): void {
    const { local, path, worker } = this.#call;
    const { run } = request;
    const resume =
      request.type === 'resume' ? { node: request.node, value: request.value } : undefined;
    const ofFailed = request.type === 'cancel' && request.takesFailed && { takesFailed: true };
    // The counter in the middle keeps a call's signals in order in the store.
    const id = [
      noteIdOf(`${local.invocation} ${path}`),
      String(this.#signals).padStart(COUNT_DIGITS, '0'),
      noteIdOf(JSON.stringify([run, resume?.node])),
    ].join('-');
    this.#signals += 1;
    const to = typeof run === 'string' ? { run } : { run: '', address: run };
    this.#whenCounted(() => {
      if (!this.#isAborted)
        then(this.#keep(id, { ...to, resume, ...ofFailed, call: { node: path, worker } }));
    });
  }

  #whenCounted(then: () => void): void {
    const call = this.#call;
    if (runLimitsOf(call.local.space).nestedCalls === Infinity) then();
    else this.#options.requests.count(call.local, call, then);
  }

  #keep(id: string, start: Start | Signal): Failure | undefined {
    const call = this.#call;
    const length = this.#length + lengthOfStart(start);
    const failure = startsFailure((call.session.starts?.size ?? 0) + 1, length);
    if (failure !== undefined) return failure;
    this.#length = length;
    const sentAtMs = controllerMsAt(call.local, latestMsOf(this.#options.clock));
    call.session = recordStart(call.session, id, { ...start, sentAtMs });
    return undefined;
  }

  abort(): void {
    this.#isAborted = true;
  }

  #record(
    id: InvocationId,
    request: Request,
    parameters: readonly Parameter[],
  ): Result<InvocationId> {
    const { name, values, at } = request;
    const time = at === undefined ? succeed({}) : this.#timeOf(at);
    if (!time.ok) return time;
    const failure =
      argumentErrorOf(request, parameters) ?? this.#keep(id, { name, values, ...time.value });
    return failure === undefined ? succeed(id) : fail(failure);
  }

  #timeOf(at: string): Result<Pick<Start, 'atMs' | 'isAhead'>> {
    const { clock } = this.#options;
    const nowMs = controllerMsAt(this.#call.local, latestMsOf(clock));
    const time = startTimeOf(at, nowMs);
    if (!time.ok) return time;
    const atMs = time.value;
    // Measured from the call's beginning, since the function has read its clock some time after that.
    const beganMs = Math.floor(nowMs - (clock.nowUs() - this.#call.startedUs) / 1_000);
    return succeed({ atMs, isAhead: atMs - beganMs >= START_LIMITS.aheadMsMin });
  }
}
