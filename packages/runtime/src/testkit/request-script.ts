/**
 * Plays a script of unsafe requests against the repeat guard, and returns the script with the actual result
 * after each `->`. A test passes if the script comes back unchanged.
 *
 *     key=k0 body=ann -> sent, 201   A request. `k0`, `k1`… stand for values of `cloud.invocation.key`. After
 *                                    the comma comes its outcome: a status, `303 404` for a redirect, `lost`,
 *                                    `forbidden`, or `…` while it is in flight
 *     body=ann -> sent, 201          A request without a key
 *     by=pay~1                       The request's call, by default `pay`
 *     retried=pay                    The call is inside the node `pay`, which has a `retry`
 *     was=pay                        The call's path before its node was renamed
 *     shown                          The key is in the body too
 *     custom-header                  The key is in a header that is not known as an idempotency header
 *     dropped                        The call's writes are dropped
 *     key=x, key=new                 `w` to `z` and `new` stand for random keys. Others are the author's own
 *     after=/ann, to=llm             The preceding lookup, and the host. `llm` is harmless
 *     replays=1                      The call finds the recorded outcome of the script's first request
 *     GET /ann, GET /ann 404         A lookup, by default answered with 200
 *     try pay~1                      A node's `retry` begins this call
 *     restart, retry, retry blind    A new attempt, a retry, or a retry without the failed run's requests
 *     retry send                     A retry with `--send`. The next retry has the script's rule again
 *     checkpoint in=pay passed=a     A checkpoint inside the call `pay`, after the call `a` has ended
 *     end -> no mark                 The run succeeds (`cancel` cancels it). The result lists the kinds of
 *                                    any findings, as it also may after a checkpoint
 *     end without-receipts           The stored answer has no receipts
 */
import { deliveryOfStatus, type MismatchRule } from '@stormglass/core';
import { type Decision, RepeatGuard } from '../gateway/judge/repeat-guard.ts';
import { receiptOfAnswer } from '../gateway/judge/earlier-request.ts';
import { isAnswer } from '../gateway/judge/receipts.ts';
import { RequestAccount } from '../gateway/judge/request-account.ts';
import type { Given, GivenOutcomes } from '../protocol/values/given.ts';
import { type Findings, UNKNOWN_KEYED_REQUESTS } from '../protocol/values/keyed-requests.ts';
import { fetchFailed, type FetchOutcome } from '../protocol/values/outbound.ts';

const URL = 'https://pay.example/charges';
const NO_TIMERS = { after: () => () => undefined };

function outcomeOf(answer: string, key: string): FetchOutcome {
  if (answer === 'lost') return fetchFailed('No answer.');
  if (answer === 'forbidden')
    return { type: 'error', code: 'host-not-allowed', message: '', delivery: 'not-sent' };
  const [first, last] = answer.split(' ').map(Number);
  const isRedirected = last !== undefined;
  const head = {
    status: last ?? first ?? 0,
    statusText: '',
    url: URL,
    isRedirected,
    delivery: isRedirected ? 'acted' : deliveryOfStatus(first ?? 0),
  };
  return { type: 'response', ...head, headers: [], body: key, isBase64Encoded: false, bytes: 0 };
}

/** The keys of a script are short, so a longer one is a key that the repeat guard has made. */
const nameOfKey = (key: string): string => (/[\da-f]{8}$/u.test(key) ? 'a new key' : key);

const fieldIn = (words: readonly string[], name: string): string | undefined =>
  words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);

function checkpointOf(words: readonly string[]): GivenOutcomes {
  const [inside, passed] = [fieldIn(words, 'in'), fieldIn(words, 'passed')];
  const checkpoint = new Map<string, Given>();
  checkpoint.set(inside === undefined ? 'wait' : `${inside}/wait`, {
    status: 'waiting',
    untilMs: 0,
  });
  return passed === undefined ? checkpoint : checkpoint.set(passed, { status: 'returned' });
}

function textOfFindings({ mismatches, unaccounted, withdrawn }: Findings): string {
  const kinds = [...mismatches, ...unaccounted].map(({ kind }) => kind);
  return [...kinds, ...withdrawn.map(() => 'withdrawn')].join(', ') || 'no mark';
}

class ScriptedRun {
  readonly #onMismatch: MismatchRule;
  #isSending = false;
  #guard: RepeatGuard;
  #receipts: string[] = [];
  #attempt = 1;
  #segment = 0;
  #ordinal = 0;

  constructor(onMismatch: MismatchRule) {
    this.#onMismatch = onMismatch;
    this.#guard = new RepeatGuard({ onMismatch }, [], NO_TIMERS);
  }

  /** Returns the text after the line's `->`, if it may have one. */
  play(words: readonly string[], answer: string): string | undefined {
    const [verb = '', name = ''] = words;
    if (['try', 'restart'].includes(verb)) this.#receipts = [];
    switch (verb) {
      case 'GET':
        this.#guard.onLookup(name, this.#attempt, Number(words[2]) || 200);
        return this.#take(words, this.#guard.receiptOfLookup(name, (this.#ordinal += 1)));
      case 'try':
        return void this.#guard.onNextTry(name, this.#attempt);
      case 'restart':
        return void (this.#attempt += 1);
      case 'checkpoint':
      case 'retry': {
        const account = this.#accountAt(
          words,
          verb === 'retry',
          verb === 'retry' ? undefined : checkpointOf(words),
        );
        if (verb === 'retry') this.#isSending = words.includes('send');
        this.#begin(name === 'blind' ? UNKNOWN_KEYED_REQUESTS : account.textAfter());
        return textOfFindings(account.findings());
      }
      case 'end':
      case 'cancel':
        return textOfFindings(this.#accountAt(words, verb === 'cancel').findings());
      default:
        return this.#request(words, answer);
    }
  }

  #accountAt(
    words: readonly string[],
    hasFailed: boolean,
    checkpoint?: GivenOutcomes,
  ): RequestAccount {
    const attempt = this.#guard.tagOf(this.#attempt);
    const committed = hasFailed ? [] : this.#receipts;
    const receipts = words.includes('without-receipts') ? undefined : committed;
    const end = { attempt, hasFailed, checkpoint, receipts };
    return new RequestAccount(this.#guard.requests, end, (host) => host === 'llm');
  }

  #begin(earlier: string): void {
    const onMismatch = this.#isSending ? 'send' : this.#onMismatch;
    this.#guard = new RepeatGuard({ onMismatch, earlier }, [], NO_TIMERS);
    this.#receipts = [];
    this.#attempt = 1;
    this.#segment += 1;
  }

  #take(words: readonly string[], receipt: string | undefined): undefined {
    if (receipt !== undefined && !words.includes('dropped')) this.#receipts.push(receipt);
  }

  #request(words: readonly string[], answer: string): string {
    const field = (name: string): string | undefined => fieldIn(words, name);
    const text = field('key') ?? '';
    const inContent = words.includes('shown') ? [text] : [];
    const body = [field('body'), ...inContent].join(' ');
    const guard = this.#guard;
    const request = guard.describe({
      request: {
        method: 'POST',
        url: URL,
        headers: [[words.includes('custom-header') ? 'x-order' : 'idempotency-key', text]],
        body,
        isBase64Encoded: false,
        redirect: 'follow',
      },
      key: {
        ...{ text, hasCallKey: /^k\d/u.test(text), inContent },
        idempotencyKeys: /^[w-z]$|^new$/u.test(text) ? 'drawn' : undefined,
        call: field('by') ?? 'pay',
        retriedIn: field('retried'),
        keyPath: field('was'),
      },
      origin: `${this.#segment} ${this.#attempt}`,
      host: field('to') ?? 'pay.example',
      lookup: field('after'),
      digestOf: (one) => one.body ?? '',
    });
    const replayed = guard.requests.sentAs(Number(field('replays')));
    const decision =
      replayed === undefined
        ? guard.decide(request, this.#attempt)
        : guard.decideReplay(replayed.lastOrdinal, request, this.#attempt);
    if (decision.type === 'replay' && replayed) this.#take(words, receiptOfAnswer(replayed));
    if (decision.type === 'reuse') this.#take(words, receiptOfAnswer(decision.earlier));
    if (decision.type !== 'send' || decision.keyed === undefined)
      return this.#textOf(decision, text);
    const { attempt, request: sent } = decision.keyed;
    this.#ordinal += 1;
    const { entry } = guard.requests.noteSending(this.#ordinal, attempt, sent);
    if (answer !== '…') {
      const outcome = outcomeOf(answer, sent.idempotencyKey || `#${this.#ordinal}`);
      guard.requests.noteOutcome(this.#ordinal, outcome);
      if (isAnswer(outcome)) this.#take(words, receiptOfAnswer(entry));
    }
    const under =
      decision.idempotencyKey === undefined ? '' : ` under ${nameOfKey(decision.idempotencyKey)}`;
    return `sent${under}${sent.mismatch ? ` as ${sent.mismatch.kind}` : ''}, ${answer}`;
  }

  #textOf(decision: Decision, key: string): string {
    if (decision.type === 'reuse' && decision.response.type === 'response')
      return decision.response.body === key
        ? 'gets its response'
        : `gets the response of ${nameOfKey(decision.response.body)}`;
    if (decision.type !== 'stop') return decision.type;
    const { kind, earlier } = this.#guard.stoppedIn(this.#attempt) ?? {};
    return `stop: ${kind}${earlier?.idempotencyKey ? ` of ${earlier.idempotencyKey}` : ''}`;
  }
}

export const linesOf = (script: string): string[] => script.trim().split(/\n\s*/u);

export function playRequests(
  lines: readonly string[],
  onMismatch: MismatchRule = 'stop',
): string[] {
  const run = new ScriptedRun(onMismatch);
  return lines.map((line) => {
    const [action = '', expected] = line.split(' -> ');
    const answer = expected?.startsWith('sent') === true ? expected.split(', ')[1] : undefined;
    const result = run.play(action.split(' '), answer ?? '200');
    return expected === undefined ? action : `${action} -> ${result}`;
  });
}
