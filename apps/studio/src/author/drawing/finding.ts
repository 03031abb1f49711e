/** The result of a check for one card. `problems/find-problems.ts` gathers the findings of all checks. */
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

export interface Finding {
  /** An error stops *Run* and *Publish…*. A warning can be dismissed. */
  readonly severity: 'error' | 'warning';
  /** Up to 20 lower-case letters and dashes. A dismissed warning is saved under it, so it must not change. */
  readonly kind: string;
  /**
   * For `openPanel`: a slot's path joined by dots, `join`, `outcome:ID` or `port:NAME`. Absent if no single
   * row of the panel fixes it.
   */
  readonly row?: string | undefined;
  /** The problem, and its cause or remedy. Backticks stand around names. */
  readonly headline: readonly [what: string, advice: string];
  readonly chip?: Chip | undefined;
  /** The likeliest first. */
  readonly fixes?: readonly Fix[];
  /** The label of the button that dismisses a warning, in place of "That is intended". */
  readonly dismissal?: string;
}

export interface CardFinding extends Finding {
  readonly card: string;
}
