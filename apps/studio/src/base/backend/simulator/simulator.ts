/**
 * The studio's client of the simulator. Plays, searches and verdicts have a worker each, so none delays
 * another. No promise here rejects: a failure's `detail` is a sentence for the user.
 */
import {
  type Experiment,
  type PlayOptions,
  playResult,
  type PlayResult,
  type SearchOptions,
  searchResult,
  type SearchResult,
  verdict,
  type Verdict,
} from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import { WorkerQueue } from '../worker-queue.ts';
import { askWorker, type RequestControls } from './ask-worker.ts';
import { startClosedWorker } from './closed-frame.ts';

const plays = new WorkerQueue(startClosedWorker);
const searches = new WorkerQueue(startClosedWorker);
const replays = new WorkerQueue(startClosedWorker);

export const simulator = {
  /** Loads the frame and its workers ahead of the first request. Runs no user code. */
  prepare(): void {
    plays.prepare();
    searches.prepare();
  },

  /** Plays are answered in the order of their requests. */
  play(experiment: Experiment, options: PlayOptions = {}): Promise<Result<PlayResult>> {
    return askWorker(plays, { type: 'play', experiment, options }, playResult);
  },

  /** The verdict of the experiment's rule on its schedule. A slow rule does not delay plays. */
  judge(experiment: Experiment): Promise<Result<Verdict>> {
    return askWorker(replays, { type: 'judge', experiment }, verdict);
  },

  /** A play that nobody waits for, so it does not delay the others. */
  replay(experiment: Experiment, options: PlayOptions): Promise<Result<PlayResult>> {
    return askWorker(replays, { type: 'play', experiment, options }, playResult);
  },

  /** Searches take turns. Progress comes at the first find, and otherwise four times a second. */
  search(
    experiment: Experiment,
    options: SearchOptions = {},
    controls: RequestControls<SearchResult> = {},
  ): Promise<Result<SearchResult>> {
    return askWorker(searches, { type: 'search', experiment, options }, searchResult, controls);
  },

  /** Ends the workers, and with them all user code. A later request starts them again. */
  close(): void {
    plays.close();
    searches.close();
    replays.close();
  },
};
