/** The errors of the open document, for code that loads before the checks for warnings do. */
import type { Backend } from '../../base/backend/backend.ts';
import { faultsOf } from './faults.ts';
import { getSketch, useSketch } from './use-drawing.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import type { CardFinding } from './finding.ts';

export const useFaults = (): readonly CardFinding[] => faultsOf(useSketch());

export const getFaults = (backend: Backend): readonly CardFinding[] => faultsOf(getSketch(backend));

/** Shows the card, and gives the focus to the row that fixes it. */
export const leadTo = ({ card, row }: CardFinding): void =>
  row === undefined ? selectNode(card) : openPanel(card, row);
