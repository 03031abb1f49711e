/**
 * One call in a Python instance: sends its arguments, answers its use of `cloud`, and reads its outcome.
 * Instances, time and memory are the host's.
 */
import type { Socket } from 'node:net';
import { type Failure, NAME_PATTERN, type PlaceholderOf, type ThrownError } from '@stormglass/core';
import type { CallListener, FunctionCall, Outcome } from '@stormglass/runtime';
import { encode } from '../javascript/bridge/encode.ts';
import { refusalType } from '../javascript/bridge/refusal.ts';
import { logLine } from '../javascript/calls/log-line.ts';
import { functionFailure, memoryFailure } from '../javascript/calls/outcomes.ts';
import { type Cloud, cloudOf, connectBridge, replyFields, requestOf } from './cloud-calls.ts';
import { OutgoingFrame } from './wire.ts';

const json = JSON.stringify;

export interface PythonCallOptions {
  readonly call: FunctionCall;
  /** Gets the call's requests and log lines. Its `finished` is the host's to call. */
  readonly listener: Pick<CallListener, 'log' | 'request'>;
  readonly placeholderOf: PlaceholderOf;
  /** Told of each secret that the function asks for. */
  readonly onSecret?: (name: string) => void;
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

const rounded = (integer: string): TypeError =>
  new TypeError(`${integer} is too large for a number in JSON: use str().`);

function thrownOf(raw: unknown): ThrownError {
  const { name, message, stack, line, column, file, code, cause } = Object(raw);
  return {
    ...{ name: String(name), message: String(message), stack: String(stack) },
    ...(Number.isInteger(line) && { line }),
    ...(Number.isInteger(column) && { column }),
    ...(typeof file === 'string' && { file }),
    ...(typeof code === 'string' && { code }),
    ...(cause !== undefined && { cause: thrownOf(cause) }),
  };
}

export class PythonCall {
  readonly #options: PythonCallOptions;
  readonly #cloud: Cloud;
  #hasEnded = false;
  #lastRefusal: Failure | undefined;
  #logLines = 0;

  /** Sends the call to its instance. */
  constructor(options: PythonCallOptions) {
    const { call, socket, leftMs } = options;
    this.#options = options;
    connectBridge();
    this.#cloud = cloudOf(call.id);
    const frame = new OutgoingFrame();
    const named = call.definition.parameters.flatMap(({ name, required }, at) => {
      const text = call.arguments[at] ?? (required ? 'null' : undefined);
      if (text === undefined) return [];
      return `${json(name)}:${frame.value(text, call.decodedArguments?.[at])}`;
    });
    const head = ['"call"', json(call.id), json(this.#cloud.invocation), leftMs];
    frame.send(socket, ...head, `{${named.join(',')}}`);
  }

  /** Takes each frame of the instance after its `ready`, as `readFrames` gives it. */
  onFrame([type, ...fields]: unknown[], changed?: string): void {
    const { call, listener } = this.#options;
    if (this.#hasEnded) return;
    if (type === 'log')
      this.#logLines = logLine({ call, listener }, this.#logLines, fields[0], fields[1]);
    else if (type === 'ask') this.#onAsk(fields, changed);
    else if (type === 'threw') {
      const error = thrownOf(fields[0]);
      const failure =
        error.name === 'MemoryError'
          ? memoryFailure(call.definition)
          : functionFailure(call.definition, error);
      const refusal = this.#lastRefusal?.detail === error.message ? this.#lastRefusal : undefined;
      this.#fail({ ...failure, error, ...refusal }, fields[1] === true ? 'keep' : 'discard');
    } else {
      if (call.meter !== undefined)
        call.meter.computedMs += Math.max(0.001, Number(fields[0]) || 0);
      let value: string | undefined;
      try {
        if (changed !== undefined) throw rounded(changed);
        value = encode('The result', fields[1]);
      } catch (thrown) {
        const { name, message } = thrownOf(thrown);
        const stack = `${name}: ${message}`;
        const failure = functionFailure(call.definition, { name, message, stack });
        const isLarge = refusalType(thrown) === 'value-too-large';
        this.#fail(isLarge ? { ...failure, type: 'value-too-large' } : failure, 'keep');
        return;
      }
      this.#finish({ status: 'returned', value }, 'keep');
    }
  }

  /** For a call that the host ends. Replies that come later are dropped. */
  end(): void {
    this.#hasEnded = true;
  }

  #onAsk(fields: unknown[], changed: string | undefined): void {
    const { call, listener, placeholderOf, socket } = this.#options;
    const ticket = Number(fields[0]);
    const answer = (fieldsOf: (frame: OutgoingFrame) => readonly string[]): void => {
      const frame = new OutgoingFrame();
      if (!this.#hasEnded) frame.send(socket, '"reply"', ticket, ...fieldsOf(frame));
    };
    let request: ReturnType<typeof requestOf>;
    try {
      if (changed !== undefined) throw rounded(changed);
      request = requestOf(this.#cloud, fields, (name) => {
        this.#options.onSecret?.(name);
        return secretOf(call, placeholderOf, name);
      });
    } catch (thrown) {
      const detail = thrownOf(thrown).message.replace(/\b(ttl|timeout)Ms\b/gu, '$1_ms');
      const isLarge = refusalType(thrown) === 'value-too-large';
      if (isLarge) this.#lastRefusal = { type: 'value-too-large', detail };
      answer(() =>
        isLarge ? ['"refused"', json(detail), '"value-too-large"'] : ['"misused"', json(detail)],
      );
      return;
    }
    if (request.type === 'known') {
      const { value } = request;
      answer(() => ['"values"', json([value])]);
      return;
    }
    const timeoutMs = request.type === 'fetch' ? fields[6] : undefined;
    const abort = () =>
      !this.#hasEnded && listener.request({ type: 'abort', id: ticket }, () => undefined);
    const timer = typeof timeoutMs === 'number' ? setTimeout(abort, timeoutMs) : undefined;
    listener.request(request, (reply) => {
      clearTimeout(timer);
      if (reply.status === 'refused') this.#lastRefusal = reply.failure;
      answer((frame) => replyFields(reply, frame));
    });
  }

  #fail(failure: Failure, instance: 'keep' | 'discard'): void {
    this.#finish({ status: 'failed', failure }, instance);
  }

  #finish(outcome: Outcome, instance: 'keep' | 'discard'): void {
    this.end();
    this.#options.finished(outcome, instance);
  }
}
