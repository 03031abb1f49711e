/** Puts pasted or dropped text and files on the canvas. Loaded after the first script. */
import type { DagBody, FunctionBody } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import { offerBundle } from '../../bundles/bundle-store.ts';
import { getDocument } from '../../../base/document/document-store.ts';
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
import { addNodeOf } from '../gestures.ts';
import { nextPlace } from '../placement.ts';
import { readPasted } from '../read-pasted.ts';
import { placeNodes } from '../layout/tidy.ts';
import { interact, showNote } from '../interaction-store.ts';
import { insertPart, nodesText } from './use-clipboard.ts';
import { curlChoice } from '../../library/block-choices.ts';
import { calleeOfBlock } from '../../library/code-blocks.ts';
import { isCurl } from '../../library/pasted-text.ts';

export interface PasteRefusal {
  readonly headline: string;
  readonly reason: string;
  readonly showsShape: boolean;
}

async function pasteDag(backend: Backend, body: DagBody): Promise<undefined> {
  const part = await placedDocument(backend, body, placeNodes);
  const edgesExpected = getDocument().edges.length + part.edges.length;
  const ids = insertPart(backend, part, 'Paste');
  const leftOut = edgesExpected - getDocument().edges.length;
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
  // A copy behaves as its original does.
  if (functions?.has(name) !== true)
    return createFunction(backend, name, { edition: undefined, ...body });
  const current = await loadSource(backend, name);
  if (!current.ok) return current.problem.detail;
  const code = { source: body.source, language: body.language ?? 'javascript' };
  if (sameCode(code, current.value)) return undefined;
  if (drafts.has(name)) return 'You have a draft of it. Publish or discard that first.';
  // A draft without a base counts as a conflict, so saving shows both versions.
  setDraft(backend, name, code);
  return undefined;
}

async function pasteCurl(backend: Backend, curl: string): Promise<PasteRefusal | undefined> {
  const callee = await calleeOfBlock(backend, 'request', curlChoice(curl).defaults);
  if (typeof callee === 'string')
    return { headline: 'The command was not pasted.', reason: callee, showsShape: false };
  const node = addNodeOf(backend, callee, nextPlace(getDocument()));
  interact({ kind: 'editing-block', node, port: undefined, curl });
  return undefined;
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
  if (isCurl(read.text)) return pasteCurl(backend, read.text);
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
  showNote(`Pasted ${addNodeOf(backend, { function: pasted.name }, nextPlace(getDocument()))}.`);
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
