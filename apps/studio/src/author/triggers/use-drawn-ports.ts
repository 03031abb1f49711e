/** The open ports of the DAG as it is drawn. */
import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import { useDags } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { type OpenPort, openPortsOf } from './open-ports.ts';

export function useDrawnPorts(): readonly OpenPort[] {
  const document = useDocument();
  const functions = useFunctions((state) => state.functions);
  const drafted = useFunctions(
    useShallow(
      ({ drafts }) => new Map(Array.from(drafts, ([name, { signature }]) => [name, signature])),
    ),
  );
  const dags = useDags(document.nodes.some((node) => node.dag !== undefined));
  return useMemo(
    () =>
      openPortsOf(
        document,
        (name) => functions?.get(name) ?? drafted.get(name),
        (name) => dags?.get(name),
      ),
    [document, functions, drafted, dags],
  );
}
