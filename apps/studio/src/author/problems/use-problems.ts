/** The problems of the open document. */
import { useOpenDocument } from '../../base/document/document-store.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { leadTo } from '../drawing/use-faults.ts';
import { openMark } from '../paths/mark-store.ts';
import { useRollbacks } from '../triggers/use-rollbacks.ts';
import { findProblems, type Problem } from './find-problems.ts';

export const useProblems = (): readonly Problem[] =>
  findProblems(
    useSketch(),
    useOpenDocument(({ saved }) => saved?.document),
    useRollbacks(),
  );

/** Opens the place where the problem can be fixed. */
export function showProblem(problem: Problem): void {
  if (problem.mark !== undefined) openMark(problem.mark);
  else if (problem.severity === 'error') leadTo(problem);
  else openPanel(problem.card, problem.row);
}
