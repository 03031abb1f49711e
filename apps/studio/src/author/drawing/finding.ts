/** The result of a check for one card. `problems/find-problems.ts` gathers the findings of all checks. */
import type { FormFinding } from '../../base/blocks/kinds/block.ts';
import type { Chip } from '../../base/document/form-values.ts';
import type { StoredBlock } from '../../base/document/forms.ts';
import type { FunctionOfBlock } from './form-edits.ts';
import type { Edit } from './line-edits.ts';
import type { Sketch } from './sketch.ts';

/** An edit that removes a problem, as one step of undo. */
export interface Fix {
  readonly label: string;
  /** The blocks whose functions the edit needs. */
  readonly blocks?: readonly StoredBlock[];
  readonly edit: (sketch: Sketch, functionOf: FunctionOfBlock) => Edit;
}

export interface Finding extends FormFinding {
  readonly chip?: Chip | undefined;
  /** The likeliest first. */
  readonly fixes?: readonly Fix[];
  /** The label of the button that dismisses a warning, in place of "That is intended". */
  readonly dismissal?: string;
}

export interface CardFinding extends Finding {
  readonly card: string;
}
