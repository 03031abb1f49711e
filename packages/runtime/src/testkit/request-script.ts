/**
 * Plays a script of keyed requests against the judge, and returns the script with what really happened after
 * each `->`. So a test compares a script with its own play.
 *
 *     key=k0 body=ann -> sent, 201     A request. `k0`, `k1`… are texts of `cloud.invocation.key`. What follows
 *                                      the comma is the service's answer: a status, `lost`, `forbidden` or `…`
 *     by=pay~1                         Its call, by default `pay`. `retried=pay` lies in a node with `retry`
 *     shown                            Its key is in the body too
 *     after=/ann                       The lookup before it
 *     GET /ann                         A lookup
 *     try pay~1                        A node's `retry` begins this call
 *     restart, checkpoint, retry       `checkpoint pay/wait` names an open wait. `retry blind` knows no requests
 *     end -> no mark                   The run succeeds. Else the kinds of its findings follow
 */
import type { MismatchRule } from '@stormglass/core';
import { type Decision, RepeatGuard } from '../gateway/judge/repeat-guard.ts';
import type { GivenOutcomes } from '../protocol/values/given.ts';
import { UNKNOWN_KEYED_REQUESTS } from '../protocol/values/keyed-requests.ts';
import { fetchFailed, type FetchOutcome } from '../protocol/values/outbound.ts';

const URL = 'https://pay.example/charges';
const NO_TIMERS = { after: () => () => undefined };

function outcomeOf(answer: string, key: string): FetchOutcome {
  if (answer === 'lost') return fetchFailed('No answer.');
  if (answer === 'forbidden') return { type: 'error', code: 'host-not-allowed', message: '' };
  const head = { status: Number(answer), statusText: '', url: URL, isRedirected: false };
  return { type: 'response', ...head, headers: [], body: key, isBase64Encoded: false, bytes: 0 };
}

class ScriptedRun {
  readonly #onMismatch: MismatchRule;
  #guard: RepeatGuard;
  #attempt = 1;
  #ordinal = 0;

  constructor(onMismatch: MismatchRule) {
    this.#onMismatch = onMismatch;
    this.#guard = new RepeatGuard({ onMismatch }, [], NO_TIMERS);
  }

  /** Returns the text after the line's `->`, if it has one. */
  play(words: readonly string[], answer: string): string | undefined {
    const [verb, name] = words;
    const { requests } = this.#guard;
    const end = { attempt: this.#guard.tagOf(this.#attempt), hasFailed: false };
    switch (verb) {
      case 'GET':
        return void this.#guard.onLookup(name ?? '', this.#attempt);
      case 'try':
        return void this.#guard.onNextTry(name ?? '', this.#attempt);
      case 'restart':
        return void (this.#attempt += 1);
      case 'checkpoint': {
        const checkpoint: GivenOutcomes = new Map([
          [name ?? 'wait', { status: 'waiting', untilMs: 0, sinceMs: 0 }],
        ]);
        return this.#begin(requests.textAfter({ ...end, checkpoint }));
      }
      case 'retry':
        return this.#begin(
          name === 'blind'
            ? UNKNOWN_KEYED_REQUESTS
            : requests.textAfter({ ...end, hasFailed: true }),
        );
      case 'end':
        return Array.from(requests.findingsAt(end), ({ kind }) => kind).join(', ') || 'no mark';
      case undefined:
      default:
        return this.#request(words, answer);
    }
  }

  #begin(earlier: string): undefined {
    this.#guard = new RepeatGuard({ onMismatch: this.#onMismatch, earlier }, [], NO_TIMERS);
    this.#attempt = 1;
  }

  #request(words: readonly string[], answer: string): string {
    const field = (name: string): string | undefined =>
      words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
    const text = field('key') ?? '';
    const inContent = words.includes('shown') ? [text] : [];
    const body = [field('body'), ...inContent].join(' ');
    const guard = this.#guard;
    const request = guard.describe({
      request: {
        method: 'POST',
        url: URL,
        headers: [],
        body,
        isBase64Encoded: false,
        redirect: 'follow',
      },
      key: {
        text,
        hasCallKey: /^k\d/u.test(text),
        inContent,
        call: field('by') ?? 'pay',
        retriedIn: field('retried'),
      },
      host: 'pay.example',
      lookup: field('after'),
      digestOf: (one) => one.body ?? '',
    });
    const decision = guard.decide(request, this.#attempt);
    if (decision.type !== 'send' || decision.keyed === undefined) return this.#textOf(decision);
    const { attempt, request: sent } = decision.keyed;
    this.#ordinal += 1;
    guard.requests.noteSending(this.#ordinal, attempt, sent);
    if (answer !== '…') guard.requests.noteOutcome(this.#ordinal, outcomeOf(answer, text));
    return `sent${sent.mismatch ? ` as ${sent.mismatch.kind}` : ''}, ${answer}`;
  }

  #textOf(decision: Decision): string {
    if (decision.type === 'reuse' && decision.response.type === 'response')
      return `gets the response of ${decision.response.body}`;
    if (decision.type !== 'stop') return decision.type;
    const { kind, earlier } = this.#guard.stoppedIn(this.#attempt) ?? {};
    return `stop: ${kind}${earlier ? ` of ${earlier.idempotencyKey}` : ''}`;
  }
}

export function playRequests(
  lines: readonly string[],
  onMismatch: MismatchRule = 'stop',
): string[] {
  const run = new ScriptedRun(onMismatch);
  return lines.map((line) => {
    const [action = '', expected = ''] = line.split(' -> ');
    const answer = expected.startsWith('sent') ? expected.split(', ')[1] : undefined;
    const result = run.play(action.split(' '), answer ?? '200');
    return result === undefined ? action : `${action} -> ${result}`;
  });
}
