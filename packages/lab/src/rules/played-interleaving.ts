/**
 * The states along one interleaving. Rules judge it with hindsight, so they never see an attempt that was
 * discarded.
 */
import {
  accessesAndLists,
  type BlindSpot,
  type Experiment,
  isKeptAttempt,
  type LabAccess,
  type LabList,
  type LabRunState,
  type LabStep,
  type Move,
  type Observation,
} from '@stormglass/contract/lab';

/** A run that failed for any other reason was given up by the cluster, which vouches for nothing it read. */
const isKept = ({ error }: LabRunState): boolean =>
  error === undefined || error.type === 'function-failed';

const UNPLAYED: ReadonlySet<BlindSpot> = new Set(['signal', 'start', 'handler', 'resume']);

export class PlayedInterleaving {
  readonly experiment: Experiment;
  /** The state before the first step, and after each. */
  readonly states: Observation[];
  readonly moves: Move[] = [];
  end: Observation;

  constructor(experiment: Experiment, start: Observation) {
    this.experiment = experiment;
    this.states = [start];
    this.end = start;
  }

  add({ move }: LabStep, state: Observation): void {
    this.moves.push(move);
    this.states.push(state);
    this.end = state;
  }

  get unfinishedReason(): string | undefined {
    if (!this.end.isOver) return `It was still going after ${this.moves.length} steps.`;
    return this.end.runs.find(({ error }) => error !== undefined)?.error?.detail;
  }

  /** The step after which all is over. Like the steps below, it is `Infinity` if that never happens. */
  get overStep(): number {
    return this.end.isOver ? this.moves.length : Infinity;
  }

  /** Whether the absence of an anomaly means anything: a run succeeded, and the cluster gave none up. */
  get isConclusive(): boolean {
    const { runs } = this.end;
    return (
      runs.every((run) => isKept(run) || run.error?.type === 'cancelled') &&
      runs.some(({ status }) => status === 'succeeded')
    );
  }

  endStep(run: LabRunState): number {
    return this.#firstStep(run, ({ status }) => status === 'succeeded' || status === 'failed');
  }

  /** For a node that was skipped or whose failure was handled, the step at which its run succeeded. */
  returnStep(run: LabRunState, node: string): number {
    if (!isKept(run)) return Infinity;
    return this.#firstStep(
      run,
      ({ segment, attempts: attempt, results, status }) =>
        isKeptAttempt(run, { segment, attempt }) &&
        (status === 'succeeded' || Object.hasOwn(results, node)),
    );
  }

  /** The blind spots of every rule. */
  get unplayed(): BlindSpot[] {
    return (this.end.blindSpots ?? []).filter((spot) => UNPLAYED.has(spot));
  }

  get blindSpots(): BlindSpot[] {
    const { accesses, blindSpots = [] } = this.end;
    const flushed = accesses.filter(({ flushedStep }) => flushedStep !== undefined);
    const kept = new Set(flushed.length === 0 ? [] : this.keptAccesses());
    return flushed.every((one) => kept.has(one)) ? blindSpots : [...blindSpots, 'discarded-flush'];
  }

  keptAccesses(): (LabAccess | LabList)[] {
    const runs = new Map(this.end.runs.map((run) => [run.name, run]));
    return accessesAndLists(this.end).filter((access) => {
      const run = runs.get(access.run);
      if (run === undefined || access.isDropped === true) return false;
      // No later failure takes a checkpoint or a commit back.
      const isCommitted =
        'commitStep' in access || (access.segment ?? 1) <= (run.checkpoints?.length ?? 0);
      return (isCommitted || isKept(run)) && isKeptAttempt(run, access);
    });
  }

  #firstStep({ name, status }: LabRunState, isReached: (run: LabRunState) => boolean): number {
    // Only the end shows that no failure starts a handler.
    if (status === 'planned') return this.overStep;
    const step = this.states.findIndex(({ runs }) =>
      runs.some((run) => run.name === name && isReached(run)),
    );
    return step === -1 ? Infinity : step;
  }
}
