/** The problems of the open document. */
import { useOpenDocument } from '../../base/document/document-store.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { findProblems, type Problem } from './find-problems.ts';
import { useProblemContext } from './use-problem-context.ts';

export const useProblems = (): readonly Problem[] =>
  findProblems(
    useSketch(),
    useOpenDocument(({ saved }) => saved?.document),
    useProblemContext(),
  );
