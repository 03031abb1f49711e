/** The command that calls an endpoint of the open DAG, with the example of its request if there is one. */
import type { TriggerDetail } from '@stormglass/contract';
import { useStore } from 'zustand';
import { useDags } from '../../base/document/callee-store.ts';
import { useDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { runFormStore } from '../../base/document/run-form-store.ts';
import { exampleOf, receiverIn } from '../fields/example-request.ts';
import { curlLineOf, type OpenPort, openPortsOf } from './open-ports.ts';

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

export function useExample(): string | undefined {
  const dag = useOpenDocument(({ name }) => name);
  const texts = useStore(runFormStore, (forms) => forms.get(dag)?.texts);
  return exampleOf(receiverIn(useDocument().nodes), texts);
}

/** `undefined` for any other trigger, and for an endpoint that has no address yet. */
export function useCall(published: TriggerDetail | undefined): string | undefined {
  const [ports, example] = [useDrawnPorts(), useExample()];
  return published?.http && curlLineOf(published, ports, example);
}
