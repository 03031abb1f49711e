/**
 * The runs that the traffic of a DAG or a function counts: the published ones, those of the newest versions,
 * or a draft's.
 */
import type { TrafficSelection } from '@stormglass/contract';
import type { RunCode } from '../marks/run-code.ts';
import { JUDGED_PER_SECOND_MAX } from './traffic-second.ts';

export interface SelectedRuns extends TrafficSelection {
  /** Absent for a DAG. A function's runs are its direct ones, without its calls in DAGs. */
  readonly kind?: 'function' | undefined;
  /** The id of the DAG or function. */
  readonly dag: string;
  /** The text of the program that a run would get now. */
  readonly program: string;
}

/** A draft is tried to get a verdict, which a sample cannot give. One browser stays below this. */
const DRAFT_JUDGED_PER_SECOND_MAX = 1_000;

export const sampleSizeOf = ({ draft }: TrafficSelection): number =>
  draft === undefined ? JUDGED_PER_SECOND_MAX : DRAFT_JUDGED_PER_SECOND_MAX;

/** @param code that of a run of the selected DAG */
export const isSelected = (code: RunCode, { program, draft, newest }: SelectedRuns): boolean =>
  code.draft === draft && (draft !== undefined || newest !== true || code.program === program);

export const selectionName = ({ kind, dag, program, draft, newest }: SelectedRuns): string =>
  `${kind ?? 'dag'} ${dag} ${draft ?? (newest === true ? program : '')}`;
