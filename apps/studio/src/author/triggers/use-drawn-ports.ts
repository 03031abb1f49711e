/** The open ports of the DAG as it is drawn. */
import { useDags } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { type OpenPort, openPortsOf } from './open-ports.ts';

export function useDrawnPorts(): readonly OpenPort[] {
  const document = useDocument();
  const [functions, drafts] = [
    useFunctions((state) => state.functions),
    useFunctions((state) => state.drafts),
  ];
  const dags = useDags(document.nodes.some((node) => node.dag !== undefined));
  return openPortsOf(
    document,
    (name) => functions?.get(name) ?? drafts.get(name)?.signature,
    (name) => dags?.get(name),
  );
}
