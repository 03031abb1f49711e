/**
 * One execution of a recorded run, as the server sees it: it answers the calls' steps, and notes what they
 * got
 * and did. A *control* runs the run's own code, and must do what the trace shows. Any other pass may depart
 * from the trace as long as the answers are known.
 */
import {
  failedResult,
  type RunFact,
  valueOfArguments,
  valueOfKeyPreview,
  valueOfPreview,
} from '@stormglass/contract';
import { hasMask, callAddress, type Dag, type InvocationId, segmentIdOf } from '@stormglass/core';
import { isSafeRequest, type ReplayAnswer, type ReplayStep } from '@stormglass/runtime';
import { CallView, Effects } from './effects.ts';
import { Mail } from './mail.ts';
import { agrees, CannotReplay, maskedHeadersIn } from './past.ts';
import { FAULTS, type RecordedTry, type Recording, wholeResultOf } from './recording.ts';
import type { Reader, ReplayedReads } from './replayed-reads.ts';
import {
  type Fetched,
  identityOf,
  type ReplayedRequests,
  textOfBody,
} from './replayed-requests.ts';

type Step<Type extends ReplayStep['type']> = Extract<ReplayStep, { type: Type }>;
type Fact = Omit<RunFact, 'node'>;

/** The code that a pass runs. */
interface PassCode {
  readonly identityOf: (name: string) => Pick<RunFact, 'version' | 'digest'>;
  /** Whether the word is in the code of this function, or in a DAG's fixed values and conditions. */
  readonly mentions: (name: string, word: string) => boolean;
  /** The handler that a failure of the run starts. */
  readonly onFailure: Dag['onFailure'];
}

/** A failure waits this long for the calls that had ended before it in the run. */
const CATCHING_UP_MS = 250;
/** A call that the run's failure had stopped waits this long for that failure, before it goes further. */
const STOPPED_CALL_MS = 3 * CATCHING_UP_MS;

const DONE: ReplayAnswer = { status: 'done' };
const CAUSES =
  'The likely cause is a module variable, random bytes, a measured duration, or a race between calls.';

/** Thrown at an unsafe request that the run did not send. It ends the replay as `differs`. */
export class NewUnsafeRequest extends Error {}

/** The state that all passes of one run share. */
export interface Replaying {
  readonly recording: Recording;
  readonly reads: ReplayedReads;
  readonly requests: ReplayedRequests;
  /** The settings and ports of each wait in the control, and its number of `cloud.recv`, by call. */
  readonly asked: Map<string, string>;
  readonly link: (run: InvocationId, path: string) => Promise<ReplayAnswer>;
  readonly sleep: (delayMs: number) => Promise<void>;
}

const shortened = (text: string | undefined): string =>
  text === undefined ? 'nothing' : text.length > 80 ? `${text.slice(0, 80)}…` : text;

export class Pass implements Reader {
  readonly isControl: boolean;
  readonly effects = new Effects();
  readonly facts: RunFact[] = [];
  /** The unsafe requests and the messages. */
  readonly sent: string[] = [];
  readonly chunks: string[] = [];
  readonly code: PassCode;
  /** Set once the draft has got a recorded response that it might not have got. */
  doubt: CannotReplay | undefined;
  readonly #shared: Replaying;
  /** The functions that have begun. */
  readonly #functions = new Set<string>();
  /** The headers that some call has got with a mask as their value. */
  readonly #maskedHeaders = new Set<string>();
  /** The recorded requests, by the receipts of the steps that have repeated them. */
  readonly #requests = new Map<string, Fetched>();
  readonly #mail: Mail;
  readonly #calls = new Map<string, CallView>();
  readonly #addresses = new Map<CallView, string>();
  readonly #used = new Set<Fetched>();
  /** For each recorded try that has ended in this pass, whether it has failed. */
  readonly #ended = new Map<RecordedTry, boolean>();
  #onProgress = Promise.withResolvers<void>();

  constructor(shared: Replaying, isControl: boolean, code: PassCode) {
    this.#shared = shared;
    this.isControl = isControl;
    this.code = code;
    this.#mail = new Mail(shared.sleep);
  }

  readonly note = ({ path }: CallView, fact: Fact): void =>
    void this.facts.push({ ...fact, node: path });

  readonly departure = ({ path }: Pick<CallView, 'path'>, what: string): CannotReplay =>
    this.#shared.recording.run.related?.retryOf !== undefined &&
    !this.#shared.recording.tries.has(path)
      ? new CannotReplay(
          'not-kept',
          `The run is a retry, and the history lacks the outcome of ${path} that it began with.`,
        )
      : new CannotReplay(
          'not-reproducible',
          `With the run's own code, ${path} now ${what}, unlike in the run. ${CAUSES}`,
        );

  /** Rejects with `CannotReplay` or `NewUnsafeRequest` if the pass cannot go on. */
  async answer(
    path: string,
    id: string,
    sees: readonly string[] | undefined,
    step: ReplayStep,
  ): Promise<ReplayAnswer> {
    const call = this.#calls.get(path) ?? new CallView(path);
    this.#calls.set(path, call);
    if (sees !== undefined) call.sees = new Set(sees);
    try {
      return await this.#answer(call, id, step);
    } catch (error) {
      if (this.#mayBeStopped(call)) await this.#shared.sleep(STOPPED_CALL_MS);
      throw error;
    } finally {
      this.#onProgress.resolve();
      this.#onProgress = Promise.withResolvers();
    }
  }

  /** Call when a control has ended. Throws if it has left out something that the run did. */
  checkComplete(): void {
    const { recording, requests } = this.#shared;
    const unsent = requests.all.find((event) => !isSafeRequest(event) && !this.#used.has(event));
    if (unsent !== undefined)
      throw this.departure(
        { path: unsent.node ?? '' },
        `does not send ${unsent.method} ${unsent.url}`,
      );
    for (const [path, tries] of recording.tries) {
      const call = this.#calls.get(path);
      if (tries.some((one) => one.finished === undefined)) continue;
      // A call whose `$ref` had no value has failed without beginning.
      if (
        tries.some(
          (one) => !this.#ended.has(one) && one.finished?.error?.type !== 'missing-argument',
        )
      )
        throw this.departure({ path }, 'is not called');
      for (const { key } of recording.at('cache.write', path)) {
        const stored = Number(key === recording.settings.store);
        if ((call?.counted(`write ${key}`) ?? 0) + stored < recording.writesAt(path, key).length)
          throw this.departure({ path }, `does not write ${key}`);
      }
      const lacks = (kind: 'function.deferred' | 'message.sent'): boolean =>
        (call?.counted(kind) ?? 0) < recording.at(kind, path).length;
      if (lacks('function.deferred') || lacks('message.sent'))
        throw this.departure({ path }, 'leaves out a start or a message');
    }
  }

  #answer(call: CallView, id: string, step: ReplayStep): ReplayAnswer | Promise<ReplayAnswer> {
    const { reads, link, recording } = this.#shared;
    switch (step.type) {
      case 'begin':
        return this.#begin(call, step);
      case 'end':
        return this.#end(call, step);
      case 'read':
        return reads.read(this, call, step.keys, step.wants);
      case 'query':
        return reads.query(this, call, step);
      case 'write':
        return this.#write(call, id, step);
      case 'fetch':
        return this.#fetch(call, id, step);
      case 'overdue':
        if (this.isControl) return DONE;
        throw new CannotReplay(
          'new-request',
          `${call.path} waits longer for ${step.method} ${step.url} than the run did, which got no response.`,
        );
      case 'defer':
        return this.#defer(call, id, step);
      case 'flush':
        this.effects.flush(call);
        return DONE;
      case 'commit':
        this.effects.commit(call, id, this.effects.segmentOf(call));
        return DONE;
      case 'send':
        return this.#send(call, step);
      case 'recv':
        return this.#receive(call, step);
      case 'chunk':
        this.chunks.push(step.text);
        return DONE;
      case 'link':
        return link(recording.run.id, step.path);
      case 'wait':
        return this.#wait(call, id, step);
    }
  }

  /** Code may get a masked header and pass it on, as long as no code of the pass names it. */
  #refuseMasked({ path }: CallView, values: Readonly<Record<string, string>>): void {
    for (const [name, json] of Object.entries(values)) {
      const headers = maskedHeadersIn(json, name);
      if (headers === undefined)
        throw new CannotReplay(
          'not-kept',
          `${path} gets ${name}, of which the history has masked a part.`,
        );
      for (const header of headers) this.#maskedHeaders.add(header);
    }
    for (const header of this.#maskedHeaders) {
      const user = this.#functions.values().find((fn) => this.code.mentions(fn, header));
      if (user !== undefined)
        throw new CannotReplay(
          'not-kept',
          `${user} may use the header ${header}, whose value the history has masked.`,
        );
    }
  }

  #tryOf(call: CallView): RecordedTry | undefined {
    return this.#shared.recording.tries.get(call.path)?.[Math.max(0, call.counted('begin') - 1)];
  }

  #allTries(): readonly RecordedTry[] {
    return [...this.#shared.recording.tries.values()].flat();
  }

  /** Whether the run's failure had stopped the call, or kept it from beginning, and may do so again. */
  #mayBeStopped(call: CallView): boolean {
    const mayFailAgain = (one: RecordedTry): boolean =>
      one.finished?.status === 'failed' && this.#ended.get(one) !== false;
    return this.#tryOf(call)?.finished === undefined && this.#allTries().some(mayFailAgain);
  }

  /** In a control, throws unless the text agrees with the history's form of it. */
  #check(
    call: CallView,
    what: string,
    recorded: Pick<RunFact, 'text' | 'cut' | 'length'> | undefined,
    text: string | undefined,
  ): void {
    if (!this.isControl) return;
    const { cut, length = text?.length } = recorded ?? {};
    const isAlike = recorded !== undefined && agrees(cut ?? recorded.text, text, cut !== undefined);
    if (!isAlike || (length !== text?.length && !hasMask(cut ?? '')))
      throw this.departure(call, `${what} ${shortened(text)}`);
  }

  #begin(call: CallView, step: Step<'begin'>): ReplayAnswer {
    const { recording } = this.#shared;
    call.count('begin');
    this.#functions.add(step.function);
    const recorded = this.#tryOf(call);
    const { started, finished } = recorded ?? {};
    if (this.isControl && started?.function !== step.function)
      throw this.departure(call, `calls ${step.function}`);
    for (const name of new Set([
      ...Object.keys(step.arguments),
      ...Object.keys(started?.arguments ?? {}),
    ]))
      this.#check(
        call,
        `gets as ${name}`,
        valueOfPreview(started?.arguments?.[name]),
        step.arguments[name],
      );
    this.#refuseMasked(call, step.arguments);
    const seq = started?.seq;
    this.note(call, {
      kind: 'code',
      operation: 'function',
      name: step.function,
      seq,
      ...this.code.identityOf(step.function),
    });
    this.note(call, {
      kind: 'input',
      seq,
      ...valueOfArguments(step.arguments, (text) => ({ text })),
    });
    const segment = started?.segment ?? this.effects.segmentOf(call);
    const invocation = segmentIdOf(recording.run.id, segment);
    const { executor = 'replay', attempt = 1 } = started ?? {};
    const address = callAddress({
      executor,
      invocation,
      attempt,
      node: call.path,
      name: step.name,
    });
    this.#addresses.set(call, address);
    const beganMs =
      started === undefined ? recording.periodOf(segment)[0] : recording.msOf(started);
    return {
      status: 'begun',
      call: { invocation, address, clock: finished?.clock ?? [[beganMs, 1]] },
    };
  }

  async #end(call: CallView, { value, failure }: Step<'end'>): Promise<ReplayAnswer> {
    const recorded = this.#tryOf(call);
    const { finished } = recorded ?? {};
    if (failure !== undefined && FAULTS.has(failure.type))
      throw new CannotReplay('limit', `In the replay, ${failure.detail}`);
    const fact = failure
      ? failedResult({
          name: failure.error?.name ?? failure.type,
          message: failure.error?.message ?? failure.detail,
        })
      : { kind: 'result' as const, text: value };
    const then =
      finished && (finished.error ? failedResult(finished.error) : valueOfPreview(finished.result));
    this.#check(call, failure ? 'fails with' : 'returns', then, fact.text);
    this.note(call, { ...fact, seq: finished?.seq });
    if (recorded !== undefined) this.#ended.set(recorded, failure !== undefined);
    if (failure === undefined) return DONE;
    this.effects.drop(call);
    if (finished?.status === 'failed') await this.#catchUp(finished.seq);
    return DONE;
  }

  /** A failure stops the other calls, so it waits until they have come as far as in the run. */
  async #catchUp(seq: number): Promise<void> {
    const isBehind = (): boolean =>
      this.#allTries().some(
        (one) => (one.finished?.seq ?? Infinity) < seq && !this.#ended.has(one),
      ) ||
      this.#shared.requests.all.some(
        (event) => event.seq < seq && !isSafeRequest(event) && !this.#used.has(event),
      );
    if (!isBehind()) return;
    const late = this.#shared.sleep(CATCHING_UP_MS).then(() => 'late');
    while (isBehind())
      if ((await Promise.race([late, this.#onProgress.promise])) === 'late') return;
  }

  #write(call: CallView, id: string, step: Step<'write'>): ReplayAnswer {
    const { key: name, operation, value, ttlMs, keepsExpiry } = step;
    const event = this.#shared.recording.writesAt(call.path, name)[call.count(`write ${name}`)];
    const operand: { readonly kind?: string; readonly add?: number } =
      operation === 'merge' ? JSON.parse(value ?? '{}') : {};
    const isOther =
      event?.operation !== operation ||
      event.added !== operand.add ||
      (keepsExpiry !== true && event.ttlMs !== ttlMs);
    if (this.isControl && isOther) throw this.departure(call, `makes a ${operation} of ${name}`);
    if (operation === 'put')
      this.#check(call, `puts into ${name}`, event && valueOfKeyPreview(event), value);
    const { lifetime } = this.effects.addWrite(call, id, step, event?.seq);
    const extras = typeof lifetime === 'string' ? { $expiresAt: lifetime } : { $ttlMs: lifetime };
    const known = this.isControl ? { seq: event?.seq, version: event?.version } : {};
    this.note(call, {
      kind: 'write',
      name,
      operation,
      text: operand.add === undefined ? value : String(operand.add),
      extras,
      ...known,
    });
    return DONE;
  }

  async #fetch(call: CallView, id: string, { request }: Step<'fetch'>): Promise<ReplayAnswer> {
    const { requests } = this.#shared;
    const isSafe = isSafeRequest(request);
    const earlier = [...call.sees].flatMap((receipt) => this.#requests.get(receipt) ?? []);
    call.sees.add(id);
    const event = this.isControl
      ? await requests.identify(call.path, request, this.#used, earlier)
      : requests.find(call.path, request, this.#used, earlier);
    const fact = requests.factsOf(request, event?.seq);
    const what = `${fact.operation} ${fact.name}`;
    if (this.isControl && event === undefined) throw this.departure(call, `sends another ${what}`);
    if (!isSafe) this.note(call, { kind: 'request', ...fact });
    if (event === undefined)
      throw isSafe
        ? new CannotReplay(
            'new-request',
            `${call.path} sends ${what}, to which the run got no response.`,
          )
        : new NewUnsafeRequest(call.path);
    if (!this.isControl && !requests.holds(event, request, earlier))
      this.doubt ??= new CannotReplay(
        'new-request',
        `${call.path} sends ${what} in another order or with another redirect than the run did, so its response is unknown.`,
      );
    this.#used.add(event);
    this.#requests.set(id, event);
    if (!isSafe) this.sent.push(identityOf(request));
    const answer = await requests.answerOf(event, request);
    if (answer.status === 'fetched')
      this.#refuseMasked(call, { 'a response': JSON.stringify(answer.outcome) });
    const body =
      answer.status === 'fetched' && answer.outcome.type === 'response'
        ? answer.outcome.body
        : undefined;
    this.note(call, {
      kind: 'response',
      ...fact,
      text: textOfBody(body || undefined),
      extras: { $status: event.status, $error: event.error },
    });
    return answer;
  }

  #defer(call: CallView, id: string, { request }: Step<'defer'>): ReplayAnswer {
    const { operation, target: name, startAt } = request;
    const event = this.#shared.recording.at('function.deferred', call.path)[
      call.count('function.deferred')
    ];
    const isOther =
      event?.operation !== operation || !agrees(event.target, name) || event.startAt !== startAt;
    if (this.isControl && isOther) throw this.departure(call, `asks to ${operation} ${name}`);
    for (const [parameter, text] of Object.entries(request.arguments))
      this.#check(
        call,
        `gives ${name} as ${parameter}`,
        valueOfPreview(event?.arguments[parameter]),
        text,
      );
    this.effects.addDeferred(call, id, request);
    const value = valueOfArguments(request.arguments, (text) => ({ text }));
    this.note(call, {
      kind: 'start',
      operation,
      name,
      extras: { $at: startAt },
      seq: event?.seq,
      ...value,
    });
    return DONE;
  }

  #send(call: CallView, { to, message }: Step<'send'>): ReplayAnswer {
    const event = this.#shared.recording.at('message.sent', call.path)[call.count('message.sent')];
    if (this.isControl && (event?.to !== to || event.bytes !== message.length))
      throw this.departure(call, `sends another message to ${to}`);
    this.sent.push(JSON.stringify([to, message]));
    this.note(call, { kind: 'start', operation: 'send', name: to, text: message, seq: event?.seq });
    this.#mail.deliver(to, { status: 'message', from: this.#addresses.get(call) ?? '', message });
    return DONE;
  }

  #receive(call: CallView, { timeoutMs }: Step<'recv'>): Promise<ReplayAnswer> {
    this.#repeat(call, `recv ${call.count('recv')}`, String(timeoutMs), 'waits for a message');
    return this.#mail.receive(this.#addresses.get(call) ?? '', timeoutMs);
  }

  /** A control notes what it asks. Any other pass must ask the same, or its answer is unknown. */
  #repeat({ path }: CallView, name: string, terms: string, what: string): void {
    const { asked } = this.#shared;
    if (this.isControl) asked.set(`${path} ${name}`, terms);
    else if (asked.get(`${path} ${name}`) !== terms)
      throw new CannotReplay(
        'new-request',
        `${path} ${what} that the run did not wait for in this way, so the answer is unknown.`,
      );
  }

  #wait(call: CallView, id: string, { terms }: Step<'wait'>): ReplayAnswer {
    const count = call.count('wait');
    this.#repeat(call, `wait ${count}`, terms, 'waits for an answer');
    const { finished, isTimedOut = false } =
      this.#shared.recording.waits.get(call.path)?.[count] ?? {};
    if (finished === undefined) throw this.departure(call, 'waits');
    const { segment = 1, seq } = finished;
    const value = wholeResultOf(finished);
    this.effects.commit(call, id, segment);
    this.note(call, {
      kind: 'answer',
      text: value,
      seq,
      extras: { $timedOut: isTimedOut || undefined },
    });
    return { status: 'waited', value, isTimedOut };
  }
}
