/**
 * The runs of a DAG that its traffic counts: the published ones, those of the newest versions, or a draft's.
 */
import { draftIdOf, type TrafficSelection } from '@stormglass/contract';
import type { Program, RunRecord } from '@stormglass/control';
import { copyOfText } from '@stormglass/core';
import { JUDGED_PER_SECOND_MAX } from './traffic-second.ts';

export interface SelectedRuns extends TrafficSelection {
  /** The DAG's id. */
  readonly dag: string;
  /** The text of the program that a run would get now. */
  readonly program: string;
}

/** The code that a run has used. It keeps no block in memory. */
export interface RunCode {
  readonly program: string;
  readonly draft: string | undefined;
}

/** A draft is tried to get a verdict, which a sample cannot give. One browser stays below this. */
const DRAFT_JUDGED_PER_SECOND_MAX = 1_000;

export const sampleSizeOf = ({ draft }: TrafficSelection): number =>
  draft === undefined ? JUDGED_PER_SECOND_MAX : DRAFT_JUDGED_PER_SECOND_MAX;

/** The runs of a block share their programs. */
const textsOfPrograms = new WeakMap<Program, string>();

export function codeOf({ program, draft }: RunRecord): RunCode {
  const text = textsOfPrograms.get(program) ?? copyOfText(program.text);
  textsOfPrograms.set(program, text);
  return { program: text, draft: draft && draftIdOf(draft.sent) };
}

/** @param code that of a run of the selected DAG */
export const isSelected = (code: RunCode, { program, draft, newest }: SelectedRuns): boolean =>
  code.draft === draft && (draft !== undefined || newest !== true || code.program === program);

export const selectionName = ({ dag, program, draft, newest }: SelectedRuns): string =>
  `${dag} ${draft ?? (newest === true ? program : '')}`;
