/** The sentences and marks of the open document. */
import { useCallees } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { useRollbacks } from '../triggers/use-rollbacks.ts';
import { type Paths, pathsOf } from './paths.ts';

export const usePaths = (): Paths => pathsOf(useDocument(), useCallees(), useRollbacks());
