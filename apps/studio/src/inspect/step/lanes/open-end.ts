/** The additions to ruler and lanes for a run whose future is not decided, as in the Lab. */
import type { Sentence } from '../../../base/text/event-sentence.ts';
import type { Machines } from './lane-layout.ts';

export interface OpenEnd {
  readonly machines: Machines;
  /** The width of the diagram in steps of the timeline, and how many of them the ruler can reach. */
  readonly columns: number;
  readonly decidedColumns: number;
  readonly slider: {
    readonly min: number;
    readonly now: number;
    readonly max: number;
    readonly sentence: Sentence;
  };
}
