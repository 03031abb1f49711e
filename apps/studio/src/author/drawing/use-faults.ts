/** The amber and grey places of the open document. */
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore, useOpenDocument } from '../../base/document/document-store.ts';
import { type Fault, faultsOf } from './faults.ts';
import { getSketch, useSketch } from './use-drawing.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';

export const useFaults = (): readonly Fault[] =>
  faultsOf(
    useSketch(),
    useOpenDocument(({ saved }) => saved?.document),
  );

export const getFaults = (backend: Backend): readonly Fault[] =>
  faultsOf(getSketch(backend), documentStore.getState().saved?.document);

/** Shows the card, and gives the focus to the row that fixes it. */
export const leadTo = ({ card, row }: Fault): void =>
  row === undefined ? selectNode(card) : openPanel(card, row);
