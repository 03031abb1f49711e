/**
 * The client of runs with a name. It repeats each request that gets no answer, with its idempotency key.
 */
import type { RunRecord } from '@stormglass/control';
import { fail, type InvocationId, type Result, succeed } from '@stormglass/core';
import { alreadyResumed } from '@stormglass/runtime';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { Services } from '../machines/sim-services.ts';
import {
  CHAT_FUNCTIONS,
  CHAT_NAME,
  CHAT_REFUSALS,
  CHAT_WAIT,
  chatRoundOf,
  type ChatStep,
  type ChatTurn,
  chatValuesOf,
  turnNameOf,
} from '../schedule/chat-step.ts';
import { dagOf } from '../schedule/definitions.ts';
import { type RunRequest, sendRequest, sendRetry, startedBy } from './run-requests.ts';
import { type Send, type ServiceLine } from './service-line.ts';

const RUNS_MAX = 20;

const identityOf = (key: string) => ({ key, digests: new Map<string, string>() });

export class ChatClient {
  readonly #line: ServiceLine;
  readonly #client: number;
  readonly #step: ChatStep;
  /** The runs that have sent a message, by the names of their turns. */
  readonly #senders = new Map<string, InvocationId>();

  constructor(line: ServiceLine, client: number, step: ChatStep) {
    this.#line = line;
    this.#client = client;
    this.#step = step;
  }

  async play(): Promise<void> {
    for (const [number, turn] of this.#step.turns.entries()) {
      await this.#line.wait(turn.afterMs);
      await (turn.by === 'function' ? this.#call(number, turn) : this.#request(number, turn));
      if (number === this.#step.movesAfter) await this.#move();
    }
  }

  /** Call at rest. Retries the runs that have failed. */
  async retry(): Promise<void> {
    const { name: dag } = this.#step;
    for (const { id, status } of (await this.#line.read((own) => this.#runs(own))) ?? []) {
      const request = { dag, values: { r: { failsAt: null } }, rerun: { invocation: id } };
      if (status === 'failed')
        await this.#send('chat retry', dag, (own) => sendRetry(own, request));
    }
  }

  /** Call when all runs have ended. Records which of them need attention. */
  async recordRest(): Promise<void> {
    const runs = (await this.#line.read((own) => this.#runs(own))) ?? [];
    for (const { id } of runs) await this.#line.lookUp(this.#step.name, id, true);
    for (const [name, id] of this.#senders) await this.#line.lookUp(name, id, true);
  }

  async #runs({ runs }: Services): Promise<readonly RunRecord[]> {
    const found = await runs.list({ targets: [], name: String(CHAT_NAME) }, RUNS_MAX);
    return found.runs.filter(({ program }) => program.name === this.#step.name);
  }

  #send<Answer>(
    what: RequestedEntry['what'],
    name: string,
    send: Send<Answer>,
    detailsOf?: (answer: Answer) => Partial<RequestedEntry>,
  ): Promise<Result<Answer> | undefined> {
    return this.#line.requestAgain({ client: this.#client, what, name }, send, detailsOf);
  }

  async #accept(what: RequestedEntry['what'], name: string, request: RunRequest) {
    const caller = { identity: identityOf(`${what} ${name}`), isAsync: true };
    const asked = { ...request, consistency: this.#step.level };
    const answer = await this.#send(
      what,
      name,
      (own) => sendRequest(own, asked, caller),
      startedBy,
    );
    return answer?.ok === true ? startedBy(answer.value).run : undefined;
  }

  /** The next turn follows the function's commit, and need not follow the delivery of its notes. */
  async #call(number: number, { starts, sends }: ChatTurn): Promise<void> {
    const { name: chat } = this.#step;
    const name = turnNameOf(chat, number);
    const values = {
      chat,
      values: starts ? chatValuesOf(this.#step, number) : null,
      message: sends ? number : null,
    };
    const id = await this.#accept('chat call', name, { function: CHAT_FUNCTIONS.send, values });
    if (id === undefined) return;
    this.#senders.set(name, id);
    await this.#line.read(async ({ runs }) => runs.whenSettled(id));
    await this.#line.endOf(id);
    await this.#line.lookUp(name, id, false);
  }

  async #request(number: number, { starts, sends }: ChatTurn): Promise<void> {
    const { name: dag } = this.#step;
    const name = turnNameOf(dag, number);
    const { chatLog, failsAt } = chatValuesOf(this.#step, number);
    if (starts)
      await this.#accept('chat start', name, {
        dag,
        values: { open: { chatLog }, r: { failsAt } },
      });
    if (!sends) return;
    const send: Send<RequestedEntry['outcome']> = async (own) => {
      const resumed = await this.#resume(own, number);
      if (resumed.ok) return succeed('ok');
      return CHAT_REFUSALS.includes(resumed.failure.type) ? succeed(resumed.failure.type) : resumed;
    };
    await this.#send('chat message', name, send, (outcome) => ({ outcome }));
  }

  async #resume({ noteRuns, invocations }: Services, message: number): Promise<Result<string>> {
    const { name: dag } = this.#step;
    const key = turnNameOf(dag, message);
    const run = await noteRuns.signals.runToResume({ dag, name: String(CHAT_NAME) }, key);
    if (!run.ok) return run;
    const resume = { value: String(message), by: 'request' } as const;
    const resumed = await invocations.waits.resume(run.value, CHAT_WAIT, resume, identityOf(key));
    return resumed ?? fail(alreadyResumed(CHAT_WAIT, 'its run has ended'));
  }

  async #move(): Promise<void> {
    const { name } = this.#step;
    const round = dagOf(chatRoundOf(this.#step, true));
    await this.#send('chat deploy', name, ({ catalog }) => catalog.putDag(round));
    await this.#send(
      'chat move',
      name,
      async (own) => succeed(await own.moves.move((await this.#runs(own)).map(({ id }) => id))),
      ({ moved }) => ({ isAccepted: moved.length > 0 }),
    );
  }
}
