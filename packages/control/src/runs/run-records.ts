/**
 * The records of the synchronous calls that run, and of all runs that have ended but are not yet in the
 * history.
 *
 * Without a history, ended invocations are retained up to a number and a size; those that ended first are
 * evicted first. A running invocation is never evicted.
 */
import {
  InFlightMap,
  type InvocationId,
  type MachineId,
  maskSealed,
  numberOfMachine,
} from '@stormglass/core';
import type { InvocationAnswer } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { InvocationTarget, Program } from '../protocol/program.ts';
import { startOfYearMs } from '../service/calendar.ts';
import { boundsOf } from '../service/space-bounds.ts';
import type { BoundRequest } from './bound-request.ts';
import {
  type Arrival,
  type InvocationRecord,
  INVOCATIONS_RETAINED_MAX,
  lengthOfArguments,
  mapArguments,
  RESULT_CHARACTERS_RETAINED_MAX,
} from './invocation-record.ts';
import { shownName } from './run-names.ts';
import type { ControlPorts } from '../ports/ports.ts';

interface RecordsDependencies {
  readonly cluster: ControlCluster;
  readonly machine?: MachineId | undefined;
  readonly catalog: {
    readonly programOf: (
      target: InvocationTarget,
      brought?: BoundRequest['definitions'],
    ) => Program;
  };
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly nowMs: () => number;
}

/** 150 random bits. Five parts are faster than three, since V8 formats small integers much faster. */
function newSeed(random: ControlPorts['random']): string {
  let seed = '';
  for (let part = 0; part < 5; part += 1)
    seed += Math.floor(random.next() * 2 ** 30)
      .toString(32)
      .padStart(6, '0');
  return seed;
}

const ORDINAL_EPOCH_MS = startOfYearMs(2020);
/** In a cluster, an ordinal modulo this is its machine's number, so ordinals are unique across machines. */
const ORDINAL_STEP = 40;

/** The least ordinal of a run that starts at this time, in milliseconds since 1970. */
export const leastOrdinalAt = (startedAtMs: number): number =>
  (startedAtMs - ORDINAL_EPOCH_MS) * 1_000;

function weightOf({ failure, sessionToken, results }: InvocationAnswer): number {
  if (failure !== undefined) return failure.detail.length + (failure.error?.stack.length ?? 0);
  let weight = sessionToken.length;
  for (const value of results.values()) weight += value?.length ?? 0;
  return weight;
}

export class RunRecords {
  readonly #deps: RecordsDependencies;
  readonly #onDropped: (id: InvocationId) => void;
  readonly #bounds: ReturnType<typeof boundsOf>;
  readonly #records = new InFlightMap<InvocationId, InvocationRecord>();
  /** In order of completion, so a long invocation can still be looked up after it ends. */
  #ended: InvocationId[] = [];
  /** How many entries at the front of `#ended` are evicted already. */
  #evicted = 0;
  #lastOrdinal = 0;
  #weight = 0;

  /** @param onDropped called when the history has the run, or when its record is evicted */
  constructor(deps: RecordsDependencies, onDropped: (id: InvocationId) => void) {
    this.#deps = deps;
    this.#onDropped = onDropped;
    this.#bounds = boundsOf(deps.cluster);
  }

  has(id: InvocationId): boolean {
    return this.#records.has(id);
  }

  find(id: InvocationId): InvocationRecord | undefined {
    return this.#records.get(id);
  }

  all(): Iterable<InvocationRecord> {
    return this.#records.values();
  }

  /** Removes a call that has no end of its own, because it was refused or became an accepted run. */
  delete(id: InvocationId): void {
    this.#records.delete(id);
  }

  arrive(id: InvocationId, request: Pick<BoundRequest, 'target' | 'definitions'>): Arrival {
    const { catalog, history, nowMs, cluster } = this.#deps;
    const startedAtMs = Math.floor(nowMs());
    const ordinal = this.nextOrdinal(startedAtMs);
    const program = catalog.programOf(request.target, request.definitions);
    const firstBlock = history.addStart(id, ordinal);
    return { id, startedAtMs, ordinal, program, firstBlock, seed: newSeed(cluster.ports.random) };
  }

  /** Microseconds since 2020, increased where needed to be strictly increasing, even across restarts. */
  nextOrdinal(startedAtMs: number): number {
    const { history, machine } = this.#deps;
    const least = Math.max(
      this.#lastOrdinal + 1,
      history.lastOrdinal + 1,
      leastOrdinalAt(startedAtMs),
    );
    const own = machine === undefined ? 0 : numberOfMachine(machine);
    this.#lastOrdinal =
      machine === undefined ? least : Math.ceil((least - own) / ORDINAL_STEP) * ORDINAL_STEP + own;
    return this.#lastOrdinal;
  }

  track(
    request: BoundRequest,
    { id, startedAtMs, ordinal, program, firstBlock, seed }: Arrival,
  ): InvocationRecord {
    this.#deps.masking.noteArguments(id, request.arguments);
    const record: InvocationRecord = {
      id,
      ordinal,
      firstBlock,
      program,
      arguments: this.#deps.masking.inArguments(id, request.arguments),
      lacksArguments: this.#deps.masking.dropsArguments(id, request.arguments),
      target: request.target,
      name: shownName(this.#deps.masking, id, request.name),
      trigger: request.trigger,
      note: request.note,
      related: request.related,
      draft: request.draft,
      isDryRun: request.isDryRun,
      consistency: request.consistency,
      startedAtMs,
      nominalStartMs: request.nominalStartMs,
      seed,
      traced: request.trace,
      answer: undefined,
      isDuplicate: false,
      weight: 0,
    };
    this.#records.set(id, record);
    return record;
  }

  end(started: InvocationRecord, answer: InvocationAnswer, isDuplicate = false): InvocationRecord {
    const { draft } = started;
    const lengthOfDraft = draft === undefined ? 0 : draft.sent.length + draft.details.length;
    const record = {
      ...started,
      // Only a retry needs the credentials.
      arguments: answer.failure
        ? started.arguments
        : started.arguments && mapArguments(started.arguments, maskSealed),
      ...(answer.usedSeed && { keptSeed: this.#keptSeedOf(started) }),
      answer: this.#deps.masking.inAnswer(answer),
      isDuplicate,
      weight: weightOf(answer) + lengthOfArguments(started.arguments) + lengthOfDraft,
    };
    this.#records.set(record.id, record);
    this.#ended.push(record.id);
    this.#weight += record.weight;
    this.#evict();
    return record;
  }

  drop(id: InvocationId): void {
    this.#weight -= this.#records.get(id)?.weight ?? 0;
    this.#records.delete(id);
    this.#onDropped(id);
  }

  #keptSeedOf({ id, seed }: InvocationRecord): string | undefined {
    const { masking } = this.#deps;
    return seed === undefined || masking.dropsBodies(id) ? undefined : masking.sealCredential(seed);
  }

  #evict(): void {
    for (let id = this.#ended[this.#evicted]; id !== undefined; id = this.#ended[this.#evicted]) {
      if (this.#records.has(id) && this.#isWithinLimits()) break;
      this.#evicted += 1;
      this.drop(id);
    }
    if (this.#evicted < INVOCATIONS_RETAINED_MAX) return;
    this.#ended = this.#ended.slice(this.#evicted);
    this.#evicted = 0;
  }

  #isWithinLimits(): boolean {
    return (
      this.#records.size <= (this.#bounds?.retainedRuns ?? INVOCATIONS_RETAINED_MAX) &&
      this.#weight <= (this.#bounds?.retainedLength ?? RESULT_CHARACTERS_RETAINED_MAX)
    );
  }
}
