/**
 * One call in a Python instance (stormglass/instance.py): sends its arguments, answers its requests, and
 * reads its outcome. Instances, time and memory are the host's.
 */
import type { Socket } from 'node:net';
import { asData, type Failure, NAME_PATTERN, type PlaceholderOf } from '@stormglass/core';
import {
  clockReadings,
  type CallListener,
  type Chunk,
  type CloudReply,
  type FunctionCall,
  type Outcome,
} from '@stormglass/runtime';
import { encode, VALUE_LENGTH_MAX } from '../javascript/bridge/encode.ts';
import { shorten, TEXT_LENGTH_MAX } from '../javascript/bridge/inspect.ts';
import { refusal, refusalType } from '../javascript/bridge/refusal.ts';
import { formSettingsOf } from '../javascript/calls/form-settings.ts';
import { logLine } from '../javascript/calls/log-line.ts';
import { functionFailure, memoryFailure } from '../javascript/calls/outcomes.ts';
import { isGatewayEvent } from '../javascript/platforms/gateway-event.ts';
import { olderEventOf } from '../javascript/platforms/lambda-1.ts';
import { type Cloud, cloudOf, inPythonWords, replyFields, requestOf } from './cloud-calls.ts';
import { thrownOf } from './python-errors.ts';
import { type Answer, PythonFetches } from './python-fetches.ts';
import { OutgoingFrame, withLeaves } from './wire.ts';
import { callOriginOf } from '../javascript/bridge/call-key.ts';
import { drawnDigits } from '../javascript/host/answer-repeatable.ts';

const json = JSON.stringify;
/** The number of recent refusals that are kept, since the call may still fail with one of them. */
const REFUSALS_MAX = 64;

export interface PythonCallOptions {
  readonly call: FunctionCall;
  /** Gets the call's requests and log lines. Its `finished` is the host's to call. */
  readonly listener: Pick<CallListener, 'log' | 'request' | 'repeatable'>;
  readonly placeholderOf: PlaceholderOf;
  /** Told of each secret that the function asks for. */
  readonly onSecret?: ((name: string) => void) | undefined;
  /** The instance runs the module's top level, and not the function. */
  readonly loadsOnly?: boolean | undefined;
  /** The instance's connection. */
  readonly socket: Socket;
  /** The time that the function may take from now. */
  readonly leftMs: number;
  /** Called at most once. The outcome may still contain readable secrets. */
  readonly finished: (outcome: Outcome, instance: 'keep' | 'discard') => void;
}

/** The value of a readable secret, or else its placeholder. */
export function secretOf(
  call: FunctionCall,
  placeholderOf: PlaceholderOf,
  name: string,
): string | undefined {
  if (!NAME_PATTERN.test(name)) return undefined;
  return call.secrets?.get(name) ?? placeholderOf(call.definition.space, name);
}

function refuseRounded(integer: string | undefined): void {
  if (integer !== undefined)
    throw new TypeError(`${integer} is too large for a number in JSON: use str().`);
}

/** The server makes every event in format 2.0. */
function inFormat1(text: string): string {
  const event: unknown = JSON.parse(text);
  return isGatewayEvent(event) ? json(olderEventOf(event)) : text;
}

function argumentsText(call: FunctionCall, frame: OutgoingFrame): string {
  const { parameters, runsAs } = call.definition;
  const named = parameters.flatMap(({ name, required }, at) => {
    const text = call.arguments[at] ?? (required ? 'null' : undefined);
    if (text === undefined) return [];
    const value =
      runsAs === 'lambda-1.0' ? inFormat1(text) : frame.value(text, call.decodedArguments?.[at]);
    return `${json(name)}:${value}`;
  });
  return `{${named.join(',')}}`;
}

const lineOf = (sent: unknown): number | undefined =>
  typeof sent === 'number' && Number.isSafeInteger(sent) && sent > 0 ? sent : undefined;

export class PythonCall {
  readonly #options: PythonCallOptions;
  readonly #cloud: Cloud;
  /** By the ticket of the refused request. */
  readonly #refusals = new Map<number, Failure>();
  #fetches: PythonFetches | undefined;
  /** The values of a generator that does not stream, and the length of their list's text. */
  #yielded: { readonly texts: string[]; length: number } | undefined;
  /**
   * Why a part was refused. Parts get no reply, so each request is answered with this until a `drain` has
   * been.
   */
  #partError: { readonly error: unknown } | undefined;
  #isPartDeclined = false;
  /** Absent until the function first reads `cloud.aborted`. */
  #hasHungUp: boolean | undefined;
  #hasEnded = false;
  #logLines = 0;

  /** Sends the call to its instance. */
  constructor(options: PythonCallOptions) {
    const { call, socket, leftMs } = options;
    this.#options = options;
    this.#cloud = cloudOf(call.shownId ?? call.id, callOriginOf(call));
    const frame = new OutgoingFrame();
    const { handler } = formSettingsOf(call.definition);
    const head = ['"call"', json(call.shownId ?? call.id), json(this.#cloud.invocation), leftMs];
    const values = options.loadsOnly === true ? 'null' : argumentsText(call, frame);
    const { repeatable } = options.listener;
    const digits = drawnDigits(repeatable, 'python');
    const sources = [digits && `${digits}${repeatable?.uuidTag()}`, repeatable?.earlierClock()];
    const rest = [handler, call.isOfEndpoint === true, ...sources].map((one) => json(one ?? null));
    frame.send(socket, ...head, values, ...rest);
  }

  /** Takes each frame of the instance after its `ready`, as `readFrames` gives it. */
  onFrame(
    [type, ...fields]: unknown[],
    changed: string | undefined,
    leaves: readonly Buffer[],
  ): void {
    if (this.#hasEnded) return;
    if (type === 'ask') this.#onAsk(fields, changed);
    else if (type === 'ask-at') this.#onAsk(fields.slice(1), changed, lineOf(fields[0]));
    else if (type === 'yield' || type === 'write') this.#onParts(type, fields, changed);
    else if (type === 'log') this.#onLog(fields[0], fields[1]);
    else if (type === 'sources') this.#onSources(fields[0], fields[1]);
    else if (type === 'close') this.#fetches?.close(Number(fields[0]));
    else if (type === 'returned' || type === 'threw') {
      const [cpuMs, isReusable, value, more] = fields;
      const { call, finished } = this.#options;
      const usedMs = Math.min(Number(cpuMs) || 0, call.definition.timeoutMs);
      if (call.meter !== undefined) call.meter.computedMs += Math.max(0.001, usedMs);
      const outcome: Outcome =
        type === 'returned'
          ? this.#resultOf(value, changed, leaves, more === true)
          : { status: 'failed', failure: this.#failureOf(value, more) };
      const isFull = outcome.status === 'failed' && outcome.failure.error?.name === 'MemoryError';
      this.end();
      finished(outcome, isReusable === true && !isFull ? 'keep' : 'discard');
    } else throw new TypeError('An instance sends no such frame.');
  }

  /** For a call that the host ends. Replies that come later are dropped. */
  end(): void {
    this.#hasEnded = true;
    this.#fetches?.end();
  }

  /** The call's timeout. It names a refused request, which a library may have repeated all that time. */
  withRefusal(failure: Failure): Failure {
    const refused = this.#fetches?.refusal;
    return refused === undefined ? failure : { ...failure, detail: `${failure.detail} ${refused}` };
  }

  #onSources(readings: unknown, usesSeed: unknown): void {
    const { repeatable } = this.#options.listener;
    const read = clockReadings.parse(readings);
    if (read.length > 0) repeatable?.noteClock(read);
    if (usesSeed === true) repeatable?.noteDrawn();
  }

  #onLog(level: unknown, text: unknown): void {
    if (typeof text !== 'string') return;
    // Without its end of line, a secret that has one would not be masked.
    const secrets = [...(this.#options.call.secrets?.values() ?? [])];
    const line = secrets.some((value) => text.endsWith(value)) ? text : text.replace(/\r?\n$/u, '');
    this.#logLines = logLine(this.#options, this.#logLines, level, shorten(line, TEXT_LENGTH_MAX));
  }

  #onAsk(
    [number, operation, ...given]: unknown[],
    changed: string | undefined,
    line?: number,
  ): void {
    const { listener, socket } = this.#options;
    const ticket = Number(number);
    const answer: Answer = (fieldsOf) => {
      const frame = new OutgoingFrame();
      if (!this.#hasEnded) frame.send(socket, '"reply"', ticket, ...fieldsOf(frame));
    };
    const reply = (replied: CloudReply): void => {
      if (replied.status === 'refused') this.#noteRefusal(ticket, replied.failure);
      answer((frame) => replyFields(replied, frame, ticket));
    };
    const refuse = (error: unknown): void => {
      const detail = inPythonWords(thrownOf(error).message);
      const type = 'value-too-large';
      if (refusalType(error) === type) reply({ status: 'refused', failure: { type, detail } });
      else answer(() => ['"misused"', json(detail)]);
    };
    if (operation === 'drain') {
      this.#drain(reply, refuse);
      return;
    }
    if (this.#partError !== undefined) {
      refuse(this.#partError.error);
      return;
    }
    if (operation === 'fetch' || operation === 'response') {
      const fetches = (this.#fetches ??= new PythonFetches(listener.request, (text) =>
        this.#onLog('warn', text),
      ));
      const [id, ...fields] = given;
      if (operation === 'response') fetches.read(Number(id), fields[0], answer);
      else {
        fetches.send(Number(id), fields, line);
        reply({ status: 'done' });
      }
      return;
    }
    let act: () => void;
    try {
      refuseRounded(changed);
      act = this.#actionOf(String(operation), given, reply, line);
    } catch (error) {
      refuse(error);
      return;
    }
    act();
  }

  /** Takes a generator's values, or parts of a response's body. Those before a refused one are still sent. */
  #onParts(type: 'yield' | 'write', given: readonly unknown[], changed: string | undefined): void {
    if (this.#partError !== undefined || this.#isPartDeclined) return;
    const texts: string[] = [];
    try {
      refuseRounded(changed);
      for (const part of given) {
        const text = type === 'yield' ? this.#eventOf(part) : String(Object(part).$bytes);
        if (text !== undefined) texts.push(text);
      }
    } catch (error) {
      this.#partError = { error };
    }
    const [first] = texts;
    if (first === undefined) return;
    const chunk: Chunk =
      type === 'yield'
        ? { kind: 'event', value: texts.join('\n') }
        : { kind: 'bytes', base64: first, ...(texts.length > 1 && { more: texts.slice(1) }) };
    this.#options.listener.request({ type: 'chunk', chunk }, (reply) => {
      if (reply.status === 'refused')
        this.#partError ??= { error: refusal(reply.failure.type, reply.failure.detail) };
      else this.#isPartDeclined ||= reply.status === 'values' && reply.values[0] === 'false';
    });
  }

  /** Answers when the parts have been sent, with whether further parts are wanted. */
  #drain(reply: (reply: CloudReply) => void, refuse: (error: unknown) => void): void {
    const onSent = (sent: CloudReply): void => {
      const refused = this.#partError;
      this.#partError = undefined;
      if (refused !== undefined) refuse(refused.error);
      else reply(this.#isPartDeclined ? { status: 'values', values: ['false'] } : sent);
    };
    if (this.#yielded === undefined)
      this.#options.listener.request({ type: 'chunk', chunk: { kind: 'drain' } }, onSent);
    else onSent({ status: 'values', values: ['true'] });
  }

  /** Collects the value instead if the call does not stream. */
  #eventOf(yielded: unknown): string | undefined {
    const value = encode('A yielded value', yielded) ?? 'null';
    if (this.#yielded === undefined) return value;
    this.#yielded.length += value.length + 1;
    if (this.#yielded.length > VALUE_LENGTH_MAX)
      throw refusal('value-too-large', 'The list of the yielded values is larger than 16 MB.');
    this.#yielded.texts.push(value);
    return undefined;
  }

  /** Throws for the function's wrong arguments. An error of the action itself is the platform's. */
  #actionOf(
    operation: string,
    given: readonly unknown[],
    reply: (reply: CloudReply) => void,
    line: number | undefined,
  ): () => void {
    const { call, listener, placeholderOf, onSecret } = this.#options;
    const known = (value: unknown) => () => reply({ status: 'values', values: [json(value)] });
    if (operation === 'generate') {
      return () =>
        listener.request({ type: 'chunk', chunk: { kind: 'open' } }, (opened) => {
          const streams = opened.status === 'values' && opened.values[0] !== 'false';
          if (!streams) this.#yielded = { texts: [], length: 1 };
          reply(opened);
        });
    }
    if (operation === 'respond') {
      const response = encode('The response', given[0]);
      return () =>
        listener.request({ type: 'chunk', chunk: { kind: 'open', response, isLazy: true } }, reply);
    }
    if (operation === 'aborted') return () => known(this.#isAborted())();
    const asked = requestOf(this.#cloud, operation, given, (name) => {
      const secret = secretOf(call, placeholderOf, name);
      if (secret !== undefined) onSecret?.(name);
      return secret;
    });
    return asked.type === 'known'
      ? known(asked.value ?? null)
      : () => listener.request(asked, reply, line);
  }

  #isAborted(): boolean {
    if (this.#hasHungUp === undefined) {
      this.#hasHungUp = false;
      this.#options.listener.request({ type: 'chunk', chunk: { kind: 'hang-up' } }, (reply) => {
        this.#hasHungUp = reply.status === 'values' && reply.values[0] === 'true';
      });
    }
    return this.#hasHungUp;
  }

  #noteRefusal(ticket: number, failure: Failure): void {
    this.#refusals.set(ticket, failure);
    const [oldest = ticket] = this.#refusals.keys();
    if (this.#refusals.size > REFUSALS_MAX) this.#refusals.delete(oldest);
  }

  #resultOf(
    result: unknown,
    changed: string | undefined,
    leaves: readonly Buffer[],
    isData: boolean,
  ): Outcome {
    if (this.#yielded !== undefined)
      return { status: 'returned', value: `[${this.#yielded.texts.join(',')}]` };
    try {
      refuseRounded(changed);
      const outline = encode('The result', result);
      const value = outline && withLeaves(isData ? asData(outline) : outline, leaves);
      if (value !== undefined && value.length > VALUE_LENGTH_MAX)
        throw refusal('value-too-large', 'The result is larger than 16 MB.');
      return { status: 'returned', value };
    } catch (error) {
      const { name, message } = thrownOf(error);
      const thrown = { name, message, stack: `${name}: ${message}`, code: refusalType(error) };
      return { status: 'failed', failure: this.#failureOf(thrown, undefined) };
    }
  }

  #failureOf(thrown: unknown, ticket: unknown): Failure {
    const { definition } = this.#options.call;
    const error = thrownOf(thrown);
    if (error.name === 'MemoryError') return { ...memoryFailure(definition), error };
    const failure = functionFailure(definition, error);
    const unfit = definition.parameters.find(({ name }) => name === Object(thrown).parameter);
    if (unfit !== undefined) return { ...failure, parameter: unfit.name };
    // Other types decide whether a run starts again, so they come only from the refusals that were sent.
    if (ticket === null || ticket === undefined)
      return error.code === 'value-too-large'
        ? { ...failure, type: error.code, detail: error.message }
        : failure;
    return { ...failure, ...this.#refusals.get(Number(ticket)) };
  }
}
