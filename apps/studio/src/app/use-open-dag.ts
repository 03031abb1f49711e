/** The DAG as it is on the screen, saved or not, with the functions and DAGs that it can call. */
import { useMemo } from 'react';
import { toDagDetail } from '../base/document/document.ts';
import { useDocument, useOpenDocument } from '../base/document/document-store.ts';
import { useCallees } from '../base/document/callee-store.ts';

export const NO_FUNCTIONS = new Map<string, never>();

export function useOpenDag() {
  const document = useDocument();
  const name = useOpenDocument((open) => open.name);
  const version = useOpenDocument((open) => open.saved?.version) ?? 0;
  const functions = useCallees() ?? NO_FUNCTIONS;
  const dag = useMemo(() => toDagDetail(document, name, version), [document, name, version]);
  return { dag, functions };
}
