/** Asks for the name of the sub-DAG that the selected nodes become, or says why they cannot. */
import { type NodeId, sinksOf } from '@stormglass/core';
import { useMemo, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useCallees, useDags } from '../../base/document/callee-store.ts';
import { documentStore, getDocument } from '../../base/document/document-store.ts';
import { formOf } from '../../base/document/run-form-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { stopInteraction } from '../canvas/interaction-store.ts';
import { groupNodes, refusalOf } from './group-nodes.ts';
import { groupOf } from './group-plan.ts';
import { newFunctionsOf } from './publish-part.ts';

/** Leaves room for `-part` in a name's 64 characters. */
const STEM_LENGTH_MAX = 59;

export function GroupDialog({ ids }: { readonly ids: ReadonlySet<NodeId> }) {
  const backend = useBackend();
  const [document] = useState(getDocument);
  const [outer] = useState(documentStore.getState().name);
  const [name, setName] = useState(`${outer.slice(0, STEM_LENGTH_MAX)}-part`);
  const [callees, dags] = [useCallees(), useDags(true)];
  const grouping = useMemo(
    () => ({ document, ids, callees, dags, texts: formOf(outer).texts }),
    [document, ids, callees, dags, outer],
  );
  const refusal = useMemo(() => refusalOf(backend, grouping), [backend, grouping]);
  if (refusal !== undefined)
    return (
      <Dialog
        title="These nodes cannot become a sub-DAG"
        isOpen
        onClose={stopInteraction}
        actions={<Button onPress={stopInteraction}>Close</Button>}
      >
        <p>{refusal}</p>
      </Dialog>
    );
  const part = groupOf(grouping);
  const functions = newFunctionsOf(backend, part);
  const sinks = sinksOf(document);
  const ends = sinks.length > 1 ? sinks.filter((id) => ids.has(id)) : [];
  const waits = part.nodes.flatMap(({ id, wait }) => (wait === undefined ? [] : id));
  return (
    <ActionDialog
      title={`Make a sub-DAG of ${namesText(part.nodes.map(({ id }) => id))}`}
      action="Make the sub-DAG"
      perform={() => groupNodes(backend, grouping, name.trim())}
      onClose={stopInteraction}
    >
      <Field
        label="Name of the sub-DAG"
        isMono
        autoFocus
        isSelectedAtFirst
        value={name}
        onChange={setName}
      />
      <p>
        The same nodes run on every path, in the same session. The sub-DAG is published now
        {functions.length > 0 &&
          `, with the new ${functions.length > 1 ? 'functions' : 'function'} ${namesText(functions)}`}
        . The change to {outer} stays a draft.
      </p>
      {ends.length > 0 && (
        <p>
          The answer of {outer} will have the results of {namesText(ends)} under the new node.
        </p>
      )}
      {waits.length > 0 && (
        <p>
          A program that resumes {namesText(waits)} must put the new node before that name, as in{' '}
          <code>
            {name}/{waits[0]}
          </code>
          .
        </p>
      )}
    </ActionDialog>
  );
}
