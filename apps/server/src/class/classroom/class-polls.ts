/**
 * The class over long polling, for pages whose WebSocket does not open. A page counts as present from its
 * first request until it has been silent for a while.
 */
import type { IncomingHttpHeaders } from 'node:http';
import type { ClassPoll, ClassPollBody, PersonDetail } from '@stormglass/contract';
import { detailOf, type SignIns } from '../../access/sign-ins.ts';
import { type ClassStates, FRAME_INTERVAL_MS } from './class-stream.ts';
import { questionFor } from './question.ts';
import { Throttle } from '../throttle.ts';

/** Well below the time after which a presenter is away, and below the timeouts of proxies. */
export const POLL_WAIT_MS = 5_000;
export const POLL_SILENCE_MS = 15_000;
const PAGES_PER_PERSON_MAX = 16;

interface Page {
  readonly silenceTimer: NodeJS.Timeout;
  report?: ClassPollBody;
  /** Answers the page's request, if one is waiting. */
  release?: () => void;
}

interface WaitingPoll {
  readonly isOutdated: () => boolean;
  readonly release: () => void;
}

export class ClassPolls {
  readonly #states: ClassStates;
  readonly #signIns: SignIns;
  /** By person, then by the name of the page, the oldest first. */
  readonly #pages = new Map<string, Map<string, Page>>();
  readonly #waiting = new Set<WaitingPoll>();
  readonly #answering = new Throttle(FRAME_INTERVAL_MS, () => this.answerNow());

  constructor(states: ClassStates, signIns: SignIns) {
    this.#states = states;
    this.#signIns = signIns;
    signIns.onChange(() => this.answerSoon());
  }

  poll(
    caller: PersonDetail,
    headers: IncomingHttpHeaders,
    body: ClassPollBody,
  ): Promise<ClassPoll> {
    const page = this.#pageOf(caller.person, body.page ?? '');
    page.release?.();
    page.silenceTimer.refresh();
    this.#report(caller, page, body);
    const identify = this.#signIns.track(headers);
    const isOutdated = () => body.after !== this.#number() || identify() !== caller;
    if (isOutdated()) return Promise.resolve(this.#stateFor(caller));
    return new Promise((resolve) => {
      const release = (): void => {
        if (!this.#waiting.delete(waiting)) return;
        clearTimeout(timer);
        resolve(this.#stateFor(identify() ?? caller));
      };
      const timer = setTimeout(release, POLL_WAIT_MS);
      const waiting = { isOutdated, release };
      this.#waiting.add(waiting);
      page.release = release;
    });
  }

  has(person: string): boolean {
    return this.#pages.has(person);
  }

  answerSoon(): void {
    if (this.#waiting.size > 0) this.#answering.request();
  }

  answerNow(): void {
    for (const { isOutdated, release } of this.#waiting) if (isOutdated()) release();
  }

  /** Answers all waiting requests, which would otherwise hold up a shutdown. */
  close(): void {
    for (const [person, pages] of this.#pages)
      for (const name of pages.keys()) this.#forget(person, name);
    this.#answering.cancel();
  }

  #pageOf(person: string, name: string): Page {
    const pages = this.#pages.get(person) ?? new Map<string, Page>();
    const page = pages.get(name) ?? {
      silenceTimer: setTimeout(() => this.#forget(person, name), POLL_SILENCE_MS).unref(),
    };
    this.#pages.set(person, pages.set(name, page));
    for (const old of [...pages.keys()].slice(0, -PAGES_PER_PERSON_MAX)) this.#forget(person, old);
    return page;
  }

  /** Only a change counts as a report, or two pages of one person would take turns at being the newest. */
  #report(caller: PersonDetail, page: Page, { status = 'with', step }: ClassPollBody): void {
    this.#states.lead.noteAlive(caller, page);
    if (page.report?.status === status && page.report.step === step) return;
    page.report = { status, step };
    this.#states.presence.report(caller.person, page, { status, step });
  }

  #forget(person: string, name: string): void {
    const pages = this.#pages.get(person);
    const page = pages?.get(name);
    if (pages === undefined || page === undefined) return;
    pages.delete(name);
    if (pages.size === 0) this.#pages.delete(person);
    clearTimeout(page.silenceTimer);
    page.release?.();
    this.#states.presence.report(person, page, { status: 'away' });
  }

  #number(): number {
    const { lead, questions, rounds, presence } = this.#states;
    return Math.max(
      lead.state.number,
      questions.current?.number ?? 0,
      rounds.number,
      presence.counts.number,
    );
  }

  #stateFor(caller: PersonDetail): ClassPoll {
    const { lead, questions, rounds, presence } = this.#states;
    const { current } = questions;
    return {
      number: this.#number(),
      me: detailOf(caller),
      lead: lead.state,
      question: current && { number: current.number, ...questionFor(caller, current.question) },
      people: presence.counts,
      rounds: rounds.number === 0 ? undefined : rounds.stateFor(caller),
    };
  }
}
