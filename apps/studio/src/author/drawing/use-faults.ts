/** What is amber or grey in the open document. */
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore, useOpenDocument } from '../../base/document/document-store.ts';
import { type Fault, faultsOf } from './faults.ts';
import { getSketch, useSketch } from './use-drawing.ts';

export const useFaults = (): readonly Fault[] =>
  faultsOf(
    useSketch(),
    useOpenDocument(({ saved }) => saved?.document),
  );

export const getFaults = (backend: Backend): readonly Fault[] =>
  faultsOf(getSketch(backend), documentStore.getState().saved?.document);
