import { draftIdOf } from '@stormglass/contract';
import type { Program, RunRecord } from '@stormglass/control';
import { copyOfText } from '@stormglass/core';

/** The code that a run has used. It keeps no block in memory. */
export interface RunCode {
  readonly program: string;
  readonly draft: string | undefined;
}

/** The runs of a block share their programs. */
const textsOfPrograms = new WeakMap<Program, string>();

export function codeOf({ program, draft }: RunRecord): RunCode {
  const text = textsOfPrograms.get(program) ?? copyOfText(program.text);
  textsOfPrograms.set(program, text);
  return { program: text, draft: draft && draftIdOf(draft.sent) };
}
