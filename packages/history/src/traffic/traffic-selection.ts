/**
 * The runs that the traffic of a DAG or a function counts: the published ones, those of the newest versions,
 * or a draft's.
 */
import { type VersionReference, withoutInvoked } from '@stormglass/control';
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
  /** The newest versions of what its code invokes by name. */
  readonly invoked?: readonly VersionReference[] | undefined;
}

/** A draft is tried to get a verdict, which a sample cannot give. One browser stays below this. */
const DRAFT_JUDGED_PER_SECOND_MAX = 1_000;

export const sampleSizeOf = ({ draft }: TrafficSelection): number =>
  draft === undefined ? JUDGED_PER_SECOND_MAX : DRAFT_JUDGED_PER_SECOND_MAX;

/** Whether a run with this program's text has used the newest versions. */
export const isNewestProgram = (text: string, { program, invoked = [] }: SelectedRuns): boolean =>
  text === program ||
  (withoutInvoked(text) === program &&
    invoked.every(({ id, version }) => {
      const used = new RegExp(` ${id} \\S+ (\\d+)`, 'u').exec(text.slice(program.length));
      return used === null || Number(used[1]) === version;
    }));

/** @param code that of a run of the selected DAG */
export const isSelected = (code: RunCode, selected: SelectedRuns): boolean =>
  code.draft === selected.draft &&
  (code.draft !== undefined || selected.newest !== true || isNewestProgram(code.program, selected));

export const selectionName = ({
  kind,
  dag,
  program,
  invoked,
  draft,
  newest,
}: SelectedRuns): string =>
  `${kind ?? 'dag'} ${dag} ${draft ?? (newest === true ? `${program} ${JSON.stringify(invoked)}` : '')}`;
