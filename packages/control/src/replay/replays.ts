/**
 * Replays recorded runs with a draft (docs/internals/runs.md#replays). Each run is first executed with its
 * own
 * code. That control must reproduce the trace, and yields the whole values with which the draft is compared.
 */
import {
  areEqualValues,
  compareRuns,
  factsOfTrace,
  failedResult,
  type ReplayedRun,
  type RunComparison,
  type RunFact,
  type RunFacts,
} from '@stormglass/contract';
import { hasMask, type ConsistencyLevel, allLevels, type Failure } from '@stormglass/core';
import type {
  BroughtDefinitions,
  GivenOutcomes,
  InvocationAnswer,
  ReplayAnswer,
} from '@stormglass/runtime';
import type { RunMasking } from '../ports/masking.ts';
import { partsOf } from '../protocol/program.ts';
import { nominalStartOf, type RunRecord } from '../protocol/run-record.ts';
import type { RequestServices } from '../requests/request-services.ts';
import { requestRecordOf } from '../responses/request-record.ts';
import { type BoundRequest, nameOf } from '../runs/bound-request.ts';
import { outputOf } from '../runs/invocation-record.ts';
import { type Scope, sleep } from '../service/repeat.ts';
import { outcomeOf } from './outcome.ts';
import { NewUnsafeRequest, Pass, type Replaying } from './pass.ts';
import { agrees, CannotReplay, type Past } from './past.ts';
import { checkRecord, FAULTS, Recording } from './recording.ts';
import { type Code, ReplayedCode } from './replayed-code.ts';
import { ReplayedReads } from './replayed-reads.ts';
import { ReplayedRequests } from './replayed-requests.ts';
import { withoutCredentials } from '../directory/rerun.ts';

/** Replays mostly wait for each other's messages, so a few at a time keep the workers busy. */
const CONCURRENCY = 4;

const SHIFTED =
  'Only UUIDs differ. The draft may draw more or fewer of them, which shifts the later ones.';

export interface ReplayServices extends Pick<
  RequestServices,
  'cluster' | 'catalog' | 'invocations' | 'runs'
> {
  readonly masking: RunMasking;
}

/** A pass that has ended, or was stopped at a new unsafe request. */
interface Played {
  readonly pass: Pass;
  readonly answer: InvocationAnswer | undefined;
}

/** The inputs of all passes of one run. */
interface Setting extends Replaying {
  readonly seed: string | undefined;
  readonly given: GivenOutcomes;
}

export class Replays {
  readonly #services: ReplayServices;
  readonly #past: Past;
  readonly #scope: Scope;
  readonly #code: ReplayedCode;

  /** @param signal aborts when the time is over. The runs that are left then get the reason `limit` */
  constructor(
    services: ReplayServices,
    past: Past,
    draft: BroughtDefinitions,
    signal: AbortSignal,
  ) {
    const { ports } = services.cluster;
    this.#services = services;
    this.#past = past;
    this.#scope = { timers: ports.timers, signal };
    this.#code = new ReplayedCode(services.catalog, ports.random, draft);
  }

  /** The verdicts, in the order of the runs. */
  async of(runs: readonly RunRecord[]): Promise<readonly ReplayedRun[]> {
    const verdicts: ReplayedRun[] = [];
    const queue = runs.entries();
    const work = async (): Promise<void> => {
      for (const [at, run] of queue) verdicts[at] = await this.#verdictOf(run);
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    return verdicts;
  }

  async #verdictOf(run: RunRecord): Promise<ReplayedRun> {
    try {
      return await this.#replay(run);
    } catch (error) {
      if (!(error instanceof CannotReplay)) {
        this.#services.cluster.ports.onBug(error);
        const detail = 'The replay met an error of the server, whose log has the cause.';
        return { invocation: run.id, verdict: 'cannot', reason: 'unfinished', detail };
      }
      const detail = this.#services.masking.inText(run.id, error.message);
      return { invocation: run.id, verdict: 'cannot', reason: error.reason, detail };
    }
  }

  async #replay(run: RunRecord): Promise<ReplayedRun> {
    this.#checkTime();
    checkRecord(run);
    const setting = await this.#settingOf(run);
    const [own, drafted] = [await this.#code.ownOf(run), this.#code.draftedOf(run)];
    const control = await this.#control(setting, own);
    const draft = await this.#draft(setting, own, drafted);
    const outcome = ({ pass, answer }: Played): unknown => answer && outcomeOf(pass, answer);
    // A draft that leaves out an unsafe request differs, whatever its responses would have been.
    const { doubt, sent } = draft.pass;
    if (doubt && (draft.answer === undefined || sent.length >= control.pass.sent.length))
      throw doubt;
    if (areEqualValues(outcome(control), outcome(draft)))
      return { invocation: run.id, verdict: 'same' };
    // The difference may lie in a part that the trace lacks, and that varies by itself.
    if (!areEqualValues(outcome(control), outcome(await this.#control(setting, own))))
      throw control.pass.departure({ path: run.program.name }, 'ends differently each time');
    const { edges } = factsOfTrace(setting.recording.events);
    const [a, b] = [
      this.#factsOf(run, control, own, edges),
      this.#factsOf(run, draft, drafted, edges),
    ];
    const comparison = compareRuns(a, b, false);
    return {
      invocation: run.id,
      verdict: 'differs',
      ...comparison,
      ...(isShifted(a, b, comparison) && { detail: SHIFTED }),
    };
  }

  #checkTime(): void {
    if (this.#scope.signal.aborted)
      throw new CannotReplay(
        'limit',
        "The request's 120 seconds were over before this replay ended.",
      );
  }

  async #settingOf(run: RunRecord): Promise<Setting> {
    const { cluster, masking, runs } = this.#services;
    const recording = new Recording(run, await this.#past.trace(run));
    const kept = run.seed && masking.unseal(run.seed);
    if (
      (kept === undefined || hasMask(kept)) &&
      recording.events.some((event) => 'usedSeed' in event)
    )
      throw new CannotReplay(
        'not-kept',
        "The history has not kept the seed of the run's UUIDs and random numbers.",
      );
    const { retryOf } = run.related ?? {};
    const past = retryOf === undefined ? null : await runs.findPast(retryOf);
    const earlier = past && withoutCredentials(past).given;
    const inherited = [...(earlier ?? [])].filter(
      ([path, { status }]) => status !== 'waiting' && !recording.waits.has(path),
    );
    return {
      recording,
      // A draft may be the first to draw. Its passes only have to agree with each other.
      seed: kept ?? run.id,
      given: new Map([...inherited, ...recording.given]),
      reads: new ReplayedReads(recording, this.#past),
      requests: new ReplayedRequests(recording, this.#past, (request) =>
        requestRecordOf(run.id, request, masking),
      ),
      asked: new Map(),
      sleep: (delayMs) => sleep(this.#scope, delayMs),
      link: async (id, path): Promise<ReplayAnswer> => {
        const link = await cluster.client.outbound.link(cluster.space, id, path);
        return 'url' in link
          ? { status: 'values', values: [JSON.stringify(link.url)] }
          : { status: 'refused', failure: link.failure };
      },
    };
  }

  async #control(setting: Setting, code: Code): Promise<Played> {
    const { run, end, settings } = setting.recording;
    const bound = this.#code.bind(code, run, settings.timeoutMs);
    if (!bound.ok)
      throw new CannotReplay(
        'not-kept',
        `The recorded arguments do not fit the run's own code. ${bound.failure.detail}`,
      );
    const played = await this.#play(setting, code, bound.value, true);
    const { pass, answer } = played;
    pass.checkComplete();
    const { failure } = answer ?? {};
    const [recorded, own] =
      failure === undefined && end?.error === undefined
        ? [run.output.join(''), answer && outputOf(answer).output.join('')]
        : [end?.error?.type, failure?.type];
    if (!agrees(recorded, own))
      throw pass.departure(
        { path: run.program.name },
        `ends with ${failure?.detail ?? own?.slice(0, 80)}`,
      );
    return played;
  }

  async #draft(setting: Setting, own: Code, code: Code): Promise<Played> {
    const { run, settings } = setting.recording;
    const ran = this.#code.targetOf(own, run.program.kind);
    const isTimeoutOfDag = run.program.kind === 'dag' && settings.timeoutMs === ran?.timeoutMs;
    const bound = this.#code.bind(code, run, isTimeoutOfDag ? undefined : settings.timeoutMs);
    // An endpoint passes on only those parts of a request for which there are parameters.
    if (settings.isOfEndpoint === true) {
      const known = new Set(this.#code.portsOf(own, run.program.kind));
      const added = this.#code.portsOf(code, run.program.kind).find((port) => !known.has(port));
      if (added !== undefined)
        throw new CannotReplay(
          'not-kept',
          `The history does not have what the request would have given ${added}.`,
        );
      if (!bound.ok)
        throw new CannotReplay(
          'not-kept',
          `The history has the arguments, and not the request. ${bound.failure.detail}`,
        );
    }
    if (bound.ok) return this.#play(setting, code, bound.value, false);
    return { pass: this.#passOf(setting, code, false), answer: refusedAnswer(run, bound.failure) };
  }

  #passOf(setting: Setting, code: Code, isControl: boolean): Pass {
    const { kind } = setting.recording.run.program;
    return new Pass(setting, isControl, {
      identityOf: (name) => this.#code.identityOf(code, 'function', name),
      mentions: (name, word) => this.#code.mentions(code, kind, name, word),
      onFailure: this.#code.targetOf(code, kind)?.onFailure,
    });
  }

  async #play(
    setting: Setting,
    code: Code,
    bound: BoundRequest,
    isControl: boolean,
  ): Promise<Played> {
    this.#checkTime();
    const { cluster, invocations, masking } = this.#services;
    const { run, settings, end } = setting.recording;
    const { store: _store, isSequential, ...rules } = settings;
    const id = invocations.newId(true);
    const stopped = Promise.withResolvers<Played>();
    let current = {
      attempt: 0,
      pass: this.#passOf(setting, code, isControl),
      answers: new Map<string, Promise<ReplayAnswer>>(),
    };
    const stopListening = cluster.client.outbound.replayWith(
      id,
      ({ attempt, path, id: step, sees, step: asked }) => {
        // An attempt that loses its worker starts over.
        if (attempt > current.attempt)
          current = { attempt, pass: this.#passOf(setting, code, isControl), answers: new Map() };
        const { pass, answers } = current;
        if (attempt < current.attempt) return new Promise(() => undefined);
        const answer =
          answers.get(step) ??
          pass.answer(path, step, sees, asked).catch((error: unknown) => {
            if (pass !== current.pass) return new Promise<never>(() => undefined);
            if (error instanceof NewUnsafeRequest) stopped.resolve({ pass, answer: undefined });
            else stopped.reject(error);
            return new Promise<never>(() => undefined);
          });
        answers.set(step, answer);
        return answer;
      },
    );
    const onAbort = (): void => stopped.resolve({ pass: current.pass, answer: undefined });
    this.#scope.signal.addEventListener('abort', onAbort);
    let hasEnded = false;
    const ended = cluster.gateway
      .invoke({
        ...rules,
        ...{
          invocation: id,
          target: nameOf(bound.target),
          arguments: bound.arguments,
          timeoutMs: bound.timeoutMs,
        },
        ...{
          consistency: levelOf(run),
          definitions: code.definitions,
          given: setting.given,
          seed: setting.seed,
        },
        ...{
          trace: false,
          isDryRun: true,
          hold: { mocks: [], recorded: new Map() },
          replay: { isSequential },
        },
        ...{
          firstRun: run.related?.keySource ?? run.related?.firstRun,
          family: end?.family,
          nominalStartMs: nominalStartOf(run),
        },
        ...{ secrets: masking.readable, secretsStamp: masking.secretsStamp },
      })
      .then((answer) => {
        hasEnded = true;
        return { pass: current.pass, answer };
      });
    try {
      const played = await Promise.race([ended, stopped.promise]);
      this.#checkTime();
      const { failure } = played.answer ?? {};
      if (failure !== undefined && FAULTS.has(failure.type))
        throw new CannotReplay('limit', `In the replay: ${failure.detail}`);
      return played;
    } finally {
      stopListening();
      this.#scope.signal.removeEventListener('abort', onAbort);
      if (!hasEnded) cluster.gateway.cancel(id);
    }
  }

  /** Masked as the history would have them. */
  #factsOf(
    run: RunRecord,
    { pass, answer }: Played,
    code: Code,
    edges: RunFacts['edges'],
  ): RunFacts {
    const { masking } = this.#services;
    const dags = partsOf(run.program, 'dag').map(({ name: then, id }): RunFact => {
      const name = id === run.program.id ? code.name : then;
      return {
        node: '',
        kind: 'code',
        operation: 'dag',
        name,
        ...this.#code.identityOf(code, 'dag', name),
      };
    });
    const { failure } = answer ?? {};
    const more: RunFact[] = [];
    if (pass.chunks.length > 0)
      more.push({
        node: '',
        kind: 'result',
        name: 'stream',
        text: JSON.stringify(pass.chunks.join('').replace(/\n$/u, '').split('\n')),
      });
    if (failure !== undefined && failure.error === undefined)
      more.push({ node: '', ...failedResult({ name: failure.type, message: failure.detail }) });
    const { onFailure } = pass.code;
    if (failure !== undefined && onFailure !== undefined)
      more.push({
        ...{ node: '', kind: 'start', operation: 'start' },
        ...{ name: onFailure.function ?? onFailure.dag, extras: { $when: onFailure.when } },
      });
    const facts = [...dags, ...pass.facts, ...more].map((fact) => ({
      ...fact,
      name: fact.name && masking.inText(run.id, fact.name),
      text: fact.text && masking.inJson(run.id, fact.text),
    }));
    // A pass that has stopped at a new request does not show what the draft would have done after it.
    return { facts, edges, clocks: new Map(), incomplete: answer === undefined ? [''] : [] };
  }
}

const levelOf = ({ consistency }: RunRecord): ConsistencyLevel | undefined =>
  allLevels.find((level) => level === consistency);

const refusedAnswer = (run: RunRecord, failure: Failure): InvocationAnswer => ({
  ...{ invocation: run.id, consistency: levelOf(run) ?? 'lww', attempts: 0, durationUs: 0 },
  ...{ results: new Map(), sessionToken: '', failure },
});

/** Whether the outputs differ only in UUIDs that the two passes have drawn themselves. */
function isShifted(a: RunFacts, b: RunFacts, { rows }: RunComparison): boolean {
  const differ = ({ kind, state }: RunComparison['rows'][number]): boolean =>
    kind !== 'code' && (state === 'differs' || state === 'follows');
  return rows.some(differ) && !compareRuns(a, b).rows.some(differ);
}
