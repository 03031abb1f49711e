/**
 * The executor's side of a replay (docs/internals/runs.md#replays). It turns each request of a call into a
 * step, which the server answers from its recording. A step with an effect leaves a receipt in the session,
 * so the usual rules of branches, callees and dropped writes decide which later calls see it.
 */
import {
  type CallId,
  type EncodedValue,
  type ExecutorId,
  type Key,
  localName,
  recordReceipts,
  type Session,
} from '@stormglass/core';
import type { CloudReply, CloudRequest, Outcome } from '../../ports/function-host.ts';
import type { Ports } from '../../ports/ports.ts';
import type { OutboundAsk } from '../../protocol/values/outbound.ts';
import type {
  RecordedCall,
  ReplayAnswer,
  ReplayAsk,
  ReplayStep,
} from '../../protocol/values/replay.ts';
import { receiptsOfStep } from '../../protocol/values/replayed-changes.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';
import { deferredOf } from '../attempt/deferred-request.ts';
import type { Call, LocalAttempt } from '../attempt/local-attempt.ts';
import { optionsOfList } from './call-queries.ts';
import { textOfChunk } from './chunk-text.ts';

type Reply = (reply: CloudReply) => void;
type Values = readonly (EncodedValue | undefined)[];

export interface ReplayedCallsOptions {
  readonly executor: ExecutorId;
  readonly ports: Ports;
  readonly askReplay: (
    local: LocalAttempt,
    path: string,
    ask: ReplayAsk,
    then: (answer: ReplayAnswer) => void,
  ) => void;
}

interface CallState {
  /** A call's steps go one at a time, so that the server sees them in the function's order. */
  readonly steps: StepQueue;
  /** The receipts that the server knows the call to have. */
  known: Session['receipts'];
  /** The replies of the fetches that wait for their response, by their id. */
  readonly unanswered: Map<number, Reply>;
}

/** `undefined` for a request that the executor serves as in any dry run. */
function stepOf(request: CloudRequest): ReplayStep | undefined {
  switch (request.type) {
    case 'get':
      return { type: 'read', keys: request.keys, wants: request.isOfExpiry ? 'expiry' : 'value' };
    case 'siblings':
      return { type: 'read', keys: [request.key], wants: 'siblings' };
    case 'list':
      return { type: 'query', method: 'list', options: optionsOfList(request) };
    case 'query':
    case 'count':
      return { type: 'query', method: request.type, options: request.options };
    case 'put': {
      const { key, value, ttlMs, isValidated, keepTtl = ttlMs === undefined } = request;
      const keepsExpiry = isValidated === true && keepTtl;
      return {
        type: 'write',
        key,
        operation: 'put',
        value,
        ttlMs,
        isUpdate: isValidated,
        keepsExpiry,
      };
    }
    case 'delete':
      return { type: 'write', key: request.key, operation: 'delete' };
    case 'merge': {
      const value = JSON.stringify(request.operand);
      return { type: 'write', key: request.key, operation: 'merge', value };
    }
    case 'fetch':
      return { type: 'fetch', request: request.request };
    case 'send':
      return { type: 'send', to: request.to, message: request.message };
    case 'recv':
      return { type: 'recv', timeoutMs: request.timeoutMs };
    default:
      return undefined;
  }
}

/** The step that reports a request after the executor has accepted it. */
function reportOf(request: CloudRequest): ReplayStep | undefined {
  if (request.type === 'flush' || request.type === 'commit') return { type: request.type };
  return request.type === 'start' || request.type === 'resume' || request.type === 'cancel'
    ? { type: 'defer', request: deferredOf(request) }
    : undefined;
}

function withReceiptsOf(id: string, step: ReplayStep, session: Session): Session {
  const added = receiptsOfStep(id, step, session);
  return added.length === 0 ? session : recordReceipts(session, added);
}

const replyOf = (answer: ReplayAnswer): CloudReply =>
  answer.status === 'begun' || answer.status === 'waited' || answer.status === 'unanswered'
    ? { status: 'done' }
    : answer;

export class ReplayedCalls {
  readonly #options: ReplayedCallsOptions;
  readonly #pieces: Pieces;
  readonly #states = new WeakMap<Call, CallState>();
  #lastId = 0;

  constructor(options: ReplayedCallsOptions, pieces: Pieces) {
    this.#options = options;
    this.#pieces = pieces;
  }

  /** Sends a step that belongs to no running function. `then` also gets the session after the step. */
  ask(
    local: LocalAttempt,
    path: string,
    session: Session,
    step: ReplayStep,
    then: (answer: ReplayAnswer, session: Session) => void,
  ): void {
    const id = this.#nextId();
    const ask = { type: 'replay', id, sees: [...(session.receipts?.keys() ?? [])], step } as const;
    this.#options.askReplay(local, path, ask, (answer) =>
      then(answer, withReceiptsOf(id, step, session)),
    );
  }

  readArguments(
    local: LocalAttempt,
    path: string,
    session: Session,
    keys: readonly Key[],
    then: (values: Values) => void,
  ): void {
    const step = { type: 'read', keys: keys.map(localName), wants: 'value' } as const;
    this.ask(local, path, session, step, (answer) => {
      if (answer.status === 'values') then(answer.values);
    });
  }

  begin(
    local: LocalAttempt,
    { path, name }: CallId,
    session: Session,
    { definition, values }: { readonly definition: Call['definition']; readonly values: Values },
    then: (recorded: RecordedCall) => void,
  ): void {
    const given = definition.parameters.flatMap((parameter, at) => {
      const value = values[at];
      return value === undefined ? [] : [[parameter.name, value] as const];
    });
    const step = {
      type: 'begin',
      name,
      function: definition.name,
      arguments: Object.fromEntries(given),
    } as const;
    this.ask(local, path, session, step, (answer) => {
      if (answer.status === 'begun') then(answer.call);
    });
  }

  /** @param serve serves the request as in any dry run */
  onRequest(call: Call, request: CloudRequest, reply: Reply, serve: (reply: Reply) => void): void {
    const state = this.#stateOf(call);
    state.steps.add((next) => {
      const answer: Reply = (given) => {
        next();
        reply(given);
      };
      const [step, report] = [stepOf(request), reportOf(request)];
      if (request.type === 'abort') {
        state.unanswered.get(request.id)?.({ status: 'done' });
        state.unanswered.delete(request.id);
        answer({ status: 'done' });
      } else if (report !== undefined) {
        serve((served) => {
          if (served.status !== 'done' && served.status !== 'values') answer(served);
          else this.#send(call, report, () => answer(served));
        });
      } else if (step === undefined || step.type === 'recv') {
        // These may take any time, so the call's later requests do not wait for them.
        if (step === undefined) serve(reply);
        else this.#send(call, step, (given) => reply(replyOf(given)));
        next();
      } else {
        this.#send(call, step, (given) => {
          if (request.type === 'fetch' && 'delayMs' in given) {
            this.#answerLater(call, request, given, reply);
            next();
          } else answer(replyOf(given));
        });
      }
    });
  }

  /** A response takes the time that it took in the run, so that timeouts and races have their effect. */
  #answerLater(
    call: Call,
    { id, request: { method, url } }: Extract<CloudRequest, { type: 'fetch' }>,
    answer: Extract<ReplayAnswer, { delayMs: number }>,
    reply: Reply,
  ): void {
    const { unanswered } = this.#stateOf(call);
    unanswered.set(id, reply);
    this.#options.ports.timers.after(answer.delayMs, () => {
      if (!unanswered.has(id) || !call.local.calls.has(call)) return;
      if (answer.status === 'unanswered')
        this.#send(call, { type: 'overdue', method, url }, () => undefined);
      else {
        unanswered.delete(id);
        reply({ status: 'fetched', outcome: answer.outcome });
      }
    });
  }

  /** Stands in for the endpoint's caller, which takes every chunk and never hangs up. */
  askCaller(call: Call, ask: OutboundAsk, then: (isOpen: boolean) => void): void {
    if (ask.type !== 'chunk') return;
    this.#send(call, { type: 'chunk', text: textOfChunk(ask.chunk) }, () => then(true));
  }

  link(call: Call, path: string, reply: Reply): void {
    this.#send(call, { type: 'link', path }, (answer) => reply(replyOf(answer)));
  }

  /** Reports the function's end, after the requests that it has not awaited. */
  end(call: Call, outcome: Exclude<Outcome, { status: 'cut-off' }>, then: () => void): void {
    const report = (): void => {
      this.#stateOf(call).unanswered.clear();
      const ending =
        outcome.status === 'failed'
          ? { failure: outcome.failure }
          : {
              value:
                call.stream === undefined ? outcome.value : call.stream.resultOf(outcome.value),
            };
      this.#send(call, { type: 'end', ...ending }, then);
    };
    this.#stateOf(call).steps.afterSteps(report);
  }

  #send(call: Call, step: ReplayStep, then: (answer: ReplayAnswer) => void): void {
    if (!call.local.calls.has(call)) return;
    const state = this.#stateOf(call);
    const { receipts } = call.session;
    const sees = receipts === state.known ? undefined : [...(receipts?.keys() ?? [])];
    const id = this.#nextId();
    call.session = withReceiptsOf(id, step, call.session);
    state.known = call.session.receipts;
    this.#options.askReplay(call.local, call.path, { type: 'replay', id, sees, step }, (answer) => {
      if (call.local.calls.has(call)) then(answer);
    });
  }

  #stateOf(call: Call): CallState {
    const state = this.#states.get(call) ?? {
      steps: new StepQueue(this.#pieces),
      known: call.session.receipts,
      unanswered: new Map(),
    };
    this.#states.set(call, state);
    return state;
  }

  #nextId(): string {
    this.#lastId += 1;
    return `${this.#options.executor} ${this.#lastId}`;
  }
}
