/**
 * The state and actions of Compare. Actions run one after the other, each on the result of the one before,
 * so that quick key presses all count.
 */
import { scheduleLines } from '@stormglass/contract/lab';
import { type ConsistencyLevel, oneAtATime } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import { countText } from '../../../base/text/format-amount.ts';
import { changeExperiment, changeView, copyWay, labStore } from '../lab-store.ts';
import { compare, compareToEnd, type Comparison } from './comparison.ts';
import { mainDifference } from './differences.ts';
import { findWay } from './find-way.ts';
import { nextChoices } from './next-choices.ts';
import { reorder } from './reorder.ts';

interface CompareState {
  readonly comparison?: Comparison;
  /** Counted from 1; 0 if the schedule is empty. */
  readonly selected: number;
  /** The reason for a refusal or failure, or the progress of a search. */
  readonly note?: string | undefined;
  readonly isFinding?: boolean;
}

type Action = (
  comparison: Comparison,
  selected: number,
  signal: AbortSignal,
) => Promise<void> | void;

const linesOf = ({ experiment }: Comparison): string[] => scheduleLines(experiment.schedule);

export class CompareSession {
  readonly store = createStore<CompareState>(() => ({ selected: 0 }));
  readonly #inTurn = oneAtATime();
  #newest = new AbortController();
  #isOpen = false;
  /** The first edit branches off, so that Play keeps its way. Later edits change that branch. */
  #hasBranched = false;

  /** An experiment without a schedule is played to its end, so that there is something to compare. */
  open(): void {
    this.#isOpen = true;
    this.#enqueue(async () => {
      const { open } = labStore.getState();
      if (open?.isTrusted !== true || !this.#isOpen) return;
      const { experiment } = open;
      const isEmpty = scheduleLines(experiment.schedule).length === 0;
      this.#show(
        await (isEmpty ? compareToEnd : compare)(experiment),
        experiment.view.comparedStep,
      );
    });
  }

  close(): void {
    this.#isOpen = false;
    this.stopFinding();
  }

  stopFinding(): void {
    this.#newest.abort();
  }

  select(stepAfter: (selected: number) => number): void {
    this.#act((comparison, selected) => this.#show(comparison, stepAfter(selected)));
  }

  nextDifference(): void {
    this.#act((comparison, selected) => {
      const { differences } = comparison;
      const next = differences.find(({ step }) => step > selected) ?? differences[0];
      this.#show(comparison, next?.step ?? selected);
    });
  }

  setLevel(side: 0 | 1, chosen: ConsistencyLevel): void {
    this.#act(async ({ experiment, sides: [left, right] }) => {
      const [otherLevel, level] = side === 0 ? [chosen, right.level] : [left.level, chosen];
      this.#show(await compare({ ...experiment, level, view: { otherLevel } }));
    });
  }

  /** Moves the selected step, unless `from` names another. */
  move(by: number, from?: number): void {
    this.#act(async (comparison, selected) => {
      const step = from ?? selected;
      const moved = await reorder(comparison, step, step + by);
      if (typeof moved === 'string') this.store.setState({ note: moved });
      else this.#show(moved, step + by);
    });
  }

  choose(digit: number): void {
    this.#act(async (comparison) => {
      const choice = nextChoices(comparison)[digit - 1];
      if (choice !== undefined) await this.#play(comparison, [...linesOf(comparison), choice.line]);
    });
  }

  takeBack(): void {
    this.#act((comparison) => this.#play(comparison, linesOf(comparison).slice(0, -1)));
  }

  playToEnd(): void {
    this.#act(async ({ experiment }) => this.#show(await compareToEnd(experiment)));
  }

  find(): void {
    this.#act(async ({ experiment }, _selected, signal) => {
      this.store.setState({ isFinding: true, note: undefined });
      const found = await findWay(experiment, signal, (count) =>
        this.store.setState({
          note: `${countText(count, 'way')} drawn at random. No value differs.`,
        }),
      ).finally(() => this.store.setState({ isFinding: false }));
      if (found === undefined) return;
      this.#hasBranched = false;
      this.#show(found);
    });
  }

  async #play({ experiment }: Comparison, lines: readonly string[]): Promise<void> {
    this.#show(await compare({ ...experiment, schedule: lines.join('\n') }), lines.length);
  }

  /** Every action ends a search that is under way. */
  #act(action: Action): void {
    this.stopFinding();
    this.#newest = new AbortController();
    const { signal } = this.#newest;
    this.#enqueue(async () => {
      const { comparison, selected } = this.store.getState();
      if (comparison !== undefined && this.#isOpen) await action(comparison, selected, signal);
    });
  }

  #enqueue(task: () => Promise<void>): void {
    this.#inTurn(task).catch((error: unknown) =>
      this.store.setState({ note: error instanceof Error ? error.message : String(error) }),
    );
  }

  #show(
    comparison: Comparison,
    step = mainDifference(comparison.differences)?.step ?? Infinity,
  ): void {
    if (!this.#isOpen) return;
    const { schedule, level, view } = comparison.experiment;
    const lines = linesOf(comparison);
    const selected = Math.min(lines.length, Math.max(1, step));
    const before = labStore.getState().open?.experiment.schedule ?? '';
    if (schedule !== before) {
      if (!this.#hasBranched && !schedule.startsWith(before)) {
        copyWay();
        this.#hasBranched = true;
      }
      // Play stays at its start if Compare has only filled an empty schedule.
      changeView({ step: this.store.getState().comparison === undefined ? 0 : undefined });
    }
    if (schedule !== before || level !== labStore.getState().open?.experiment.level)
      changeExperiment({ schedule, level });
    changeView({ otherLevel: view.otherLevel, comparedStep: selected });
    this.store.setState({ comparison, selected, note: undefined });
  }
}
