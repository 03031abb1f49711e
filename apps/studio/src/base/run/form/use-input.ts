/** The DAG as it is on the screen, with its input: the fields, what is typed into them, and the mocks. */
import { useStore } from 'zustand';
import { useCallees } from '../../document/callee-store.ts';
import { useDocument, useOpenDocument } from '../../document/document-store.ts';
import { toDagDetail } from '../../document/document.ts';
import { formOf, mockId, runFormStore } from '../../document/run-form-store.ts';
import { keepingLast } from '../../ui/keeping-last.ts';
import { argumentFieldsOf } from './invocation-form.ts';

export const NO_FUNCTIONS = new Map<string, never>();

// Several parts of the editor ask after each edit.
const sharedDetail = keepingLast(toDagDetail);
const sharedFields = keepingLast(argumentFieldsOf);

export function useInput() {
  const document = useDocument();
  const name = useOpenDocument((open) => open.name);
  const version = useOpenDocument((open) => open.saved?.version) ?? 0;
  const functions = useCallees() ?? NO_FUNCTIONS;
  const dag = sharedDetail(document, name, version);
  const form = useStore(runFormStore, (forms) => forms.get(name)) ?? formOf(name);
  const fields = sharedFields(dag, functions);
  const mocked = dag.nodes.map(({ id }) => id).filter((id) => form.mocks.has(mockId(id)));
  const waits = new Set(dag.nodes.flatMap(({ id, wait }) => (wait === undefined ? [] : id)));
  // The start leaves out a fixed value, and a wait's optional ports.
  const shown = fields.filter(
    ({ id, node, defaultText, isRequired }) =>
      (defaultText === undefined && (isRequired || !waits.has(node))) ||
      (form.texts.get(id) ?? '').trim() !== '',
  );
  return { dag, functions, form, fields, shown, mocked };
}
