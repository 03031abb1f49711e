/** Leads to a problem. It loads none of the checks, so the canvas can import it. */
import { intentName } from '@stormglass/core';
import { openPanel } from '../../base/document/panel-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { leadTo } from '../drawing/use-faults.ts';
import { closeMark, markStore, openMark } from '../paths/mark-store.ts';
import type { Problem } from './find-problems.ts';

/** Opens the place where the problem can be fixed. */
export function showProblem(problem: Problem): void {
  if (problem.mark !== undefined) openMark(problem.mark);
  else if (problem.severity === 'error') leadTo(problem);
  else openPanel(problem.card, problem.row);
}

/** Opens the warning after the one that is shown, and after the last one the first. */
export function showNextWarning(warnings: readonly Problem[]): void {
  const [{ name }, { selectedNode }] = [markStore.getState(), selectionStore.getState()];
  // A card's panel shows all of its warnings, so the next one is that of another card.
  const at = warnings.findLastIndex(({ mark, card }) =>
    mark === undefined ? name === undefined && card === selectedNode : intentName(mark) === name,
  );
  const next = warnings[(at + 1) % warnings.length];
  closeMark();
  if (next !== undefined) showProblem(next);
}
