/** Adds a trigger to the open DAG's draft, and opens it in the start's panel. */
import { listTriggers } from '@stormglass/client';
import { type Backend, nowOf } from '../../base/backend/backend.ts';
import { START } from '../../base/blocks/drawing.ts';
import type { Command, Gesture } from '../../base/document/command.ts';
import { documentStore, getDocument, performGesture } from '../../base/document/document-store.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { fieldId, formOf } from '../../base/document/run-form-store.ts';
import { showNote } from './interaction-store.ts';
import { startPlaceOf } from './scene-store.ts';
import { addReceiver, edit } from '../edits/actions.ts';
import { removeReceiverCommands } from '../drawing/card-edits.ts';
import { zoneCommands } from '../drawing/form-edits.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { editExample } from '../example/examples.ts';
import { FIRST_BODY, fittedTo, requestIn, type Route } from '../example/request-example.ts';
import { bodyOf, newForm, unusedName } from '../triggers/trigger-form.ts';
import type { TriggerKind } from '../triggers/trigger-texts.ts';

/** Gives the start its fields, with a first example unless there is one. */
export async function giveFields(
  backend: Backend,
  route?: Route,
  { label, commands }: Gesture = { label: 'Add the fields of the start', commands: [] },
): Promise<void> {
  const refusal = await addReceiver(backend, label, startPlaceOf(getSketch(backend)), ...commands);
  if (refusal !== undefined) return showNote(refusal);
  const { name } = documentStore.getState();
  const { receiver } = getSketch(backend).drawing.start;
  if (receiver === undefined) return;
  const [{ texts }, id] = [formOf(name), fieldId(receiver.id, 'request')];
  const request = requestIn(texts.get(id) || JSON.stringify({ body: FIRST_BODY }));
  editExample(name, new Map(texts).set(id, JSON.stringify(fittedTo(request, route))));
}

export const removeFields = (backend: Backend): void =>
  void edit(backend, 'Remove the fields of the start', removeReceiverCommands);

export async function addTrigger(backend: Backend, kind: TriggerKind): Promise<void> {
  const listed = await listTriggers(backend);
  if (!listed.ok) return showNote(listed.problem.detail);
  const { name: dag } = documentStore.getState();
  const { nodes, triggers: changes = [] } = getDocument();
  const taken = [...listed.value, ...changes].map(({ name }) => name);
  const paths = [...listed.value, ...changes.map(({ body }) => body)].flatMap(
    (one) => one?.http?.path.slice(1) ?? [],
  );
  // An endpoint is called after its path, and a new DAG has no name of its own yet.
  const isNew = documentStore.getState().saved === undefined;
  const stem = kind === 'http' ? unusedName(isNew ? 'orders' : dag, paths) : undefined;
  const fresh = newForm(
    kind,
    isNew ? undefined : { kind: 'dag', name: dag },
    taken,
    nowOf(backend),
  );
  const form = {
    ...fresh,
    target: { kind: 'dag', name: dag },
    ...(stem !== undefined && { name: unusedName(stem, taken), path: `/${stem}` }),
  } as const;
  const body = bodyOf(form, true);
  const { hasBlocks } = getSketch(backend).drawing;
  const commands: Command[] = [
    { type: 'set-trigger', name: form.name, body },
    ...(kind === 'schedule' ? zoneCommands(getSketch(backend), form.timezone) : []),
  ];
  const label = `Add the trigger ${form.name}`;
  // A function has ports of its own for the fields of a request.
  if (kind === 'http' && (hasBlocks || nodes.length === 0))
    await giveFields(backend, form, { label, commands });
  else performGesture(label, ...commands);
  openPanel(START, `trigger:${form.name}`);
}
