/** Puts pasted or dropped text and files on the canvas. Loaded after the first script. */
import type { DagBody, FunctionBody } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import { offerBundle } from '../../bundles/bundle-store.ts';
import { placedDocument } from '../../../base/document/open-document.ts';
import { readTextFile } from '../../../base/ui/read-text-file.ts';
import { createFunction } from '../../library/create-function.ts';
import {
  functionStoreOf,
  loadSource,
  sameCode,
  setDraft,
} from '../../../base/document/function-store.ts';
import { countText } from '../../../base/text/format-amount.ts';
import { addAt } from '../adding.ts';
import { type InnerBlock, innerBlockOf, movedBlockCommands } from '../clipboard.ts';
import { nextPlace } from '../placement.ts';
import { sceneNow } from '../scene-store.ts';
import { usesParts } from '../../drawing/form-edits.ts';
import { addCard, changeForm } from '../../edits/actions.ts';
import { readPasted } from '../read-pasted.ts';
import { placeNodes } from '../layout/tidy.ts';
import { type Destination, showNote } from '../interaction-store.ts';
import { insertPart, nodesText } from './use-clipboard.ts';
import { isCurl } from '../../library/pasted-text.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { shapeOf } from '../../../base/document/form-values.ts';

export interface PasteRefusal {
  readonly headline: string;
  readonly reason: string;
  readonly showsShape: boolean;
}

/** The copy of a block of a box goes into the selected box. Without one it is grey, as other copies are. */
async function pasteBlock(backend: Backend, { form, firstId }: InnerBlock): Promise<undefined> {
  const selected = getSketch(backend).card(selectionStore.getState().selectedNode);
  const box = selected?.kind === 'each' ? selected.id : selected?.box;
  const what = { block: form.block, form };
  const apart = () => addCard(backend, what, { kind: 'apart' }, nextPlace(sceneNow(backend)));
  const added =
    box === undefined
      ? await apart()
      : await addAt(backend, what, { box, behind: selected?.id }, (sketch, id) =>
          movedBlockCommands(sketch, id, firstId),
        );
  if (box === undefined && typeof added === 'string') {
    showNote(added);
    return;
  }
  const id = typeof added === 'object' ? added.id : added;
  if (id === undefined) return;
  // This adds the node of the query and the headers, if the DAG has none.
  if (usesParts(form)) await changeForm(backend, id, form);
  showNote(`Pasted ${id}.`);
}

async function pasteDag(backend: Backend, body: DagBody): Promise<undefined> {
  const block = innerBlockOf(body.nodes);
  if (block !== undefined) return pasteBlock(backend, block);
  const part = await placedDocument(backend, body, placeNodes);
  const { ids, leftOut } = insertPart(backend, part, 'Paste');
  showNote(
    `Pasted ${nodesText(ids)}${leftOut === 0 ? '' : `, without ${countText(leftOut, 'connection')} that did not fit`}.`,
  );
}

/**
 * Makes a pasted function a draft. Resolves to an error message on failure.
 */
async function takeFunction(
  backend: Backend,
  name: FunctionName,
  body: FunctionBody,
): Promise<string | undefined> {
  const { functions, drafts } = functionStoreOf(backend).getState();
  if (drafts.get(name)?.source === body.source) return undefined;
  if (functions?.has(name) !== true) return createFunction(backend, name, body);
  const current = await loadSource(backend, name);
  if (!current.ok) return current.problem.detail;
  const code = { source: body.source, language: body.language ?? 'javascript' };
  if (sameCode(code, current.value)) return undefined;
  if (drafts.has(name)) return 'You have a draft of it. Publish or discard the draft first.';
  // A draft without a base counts as a conflict, so saving shows both versions.
  setDraft(backend, name, code);
  return undefined;
}

/** It fills the selected request if that has no URL yet, and otherwise a new one. */
export async function pasteCommand(
  backend: Backend,
  curl: string,
  to: Destination = {},
): Promise<undefined> {
  const card = getSketch(backend).card(selectionStore.getState().selectedNode);
  const isBlank = card?.form?.block === 'request' && shapeOf(card.form.url).kind === 'empty';
  const isMeant = isBlank && (to.link ?? to.line ?? to.box ?? to.place) === undefined;
  const [{ pasteCurl }, id] = await Promise.all([
    import('../../pasting/paste-curl.ts'),
    isMeant ? card.id : addAt(backend, { block: 'request' }, to),
  ]);
  if (id !== undefined) await pasteCurl(backend, id, curl);
}

async function pasteOne(backend: Backend, item: string | File): Promise<PasteRefusal | undefined> {
  const isText = typeof item === 'string';
  const refuse = (reason: string) => ({
    headline: `${isText ? 'This text' : item.name} is not a DAG.`,
    reason,
    showsShape: true,
  });
  const read = isText ? ({ ok: true, text: item } as const) : await readTextFile(item);
  if (!read.ok) return refuse(`It ${read.reason}`);
  if (isCurl(read.text)) return pasteCommand(backend, read.text);
  const pasted = readPasted(read.text);
  if (pasted.kind === 'refused') return refuse(pasted.reason);
  if (pasted.kind === 'dag') return pasteDag(backend, pasted.body);
  if (pasted.kind === 'bundle') {
    offerBundle([item]);
    return undefined;
  }
  const reason = await takeFunction(backend, pasted.name, pasted.body);
  if (reason !== undefined)
    return { headline: `The function ${pasted.name} was not pasted.`, reason, showsShape: false };
  const id = await addAt(backend, { function: pasted.name }, {});
  if (id !== undefined) showNote(`Pasted ${id}.`);
  return undefined;
}

/** Pastes every valid item. Resolves to the first refusal, if any. */
export async function paste(
  backend: Backend,
  items: readonly (string | File)[],
): Promise<PasteRefusal | undefined> {
  const refusals = [];
  for (const item of items) refusals.push(await pasteOne(backend, item));
  return refusals.find((refusal) => refusal !== undefined);
}
