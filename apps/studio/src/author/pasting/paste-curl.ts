/** Fills a request's form from a pasted `curl` command, and keeps what differs for its panel. */
import { createStore } from 'zustand';
import type { Backend } from '../../base/backend/backend.ts';
import { amendGesture, documentStore, performGesture } from '../../base/document/document-store.ts';
import { optionsOf } from '../../base/document/document.ts';
import type { FormOf } from '../../base/document/forms.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import { changeForm, settleNames } from '../edits/actions.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { readCurl } from '../library/curl/read-curl.ts';
import { holdToken, isDeclined, tokenStart } from './held-tokens.ts';
import { rowsOf } from '../drawing/row-edits.ts';
import { noteSamples } from './samples.ts';
import { formOfCurl } from './curl-form.ts';
import { tokensIn, withoutTokens } from './tokens.ts';

type Request = FormOf<'request'>;

export type Pasted = { readonly card: string } & (
  | { readonly refusal: string }
  /** The command has only the start of each likely token. */
  | {
      readonly command: string;
      readonly notes: readonly string[];
      readonly usual: readonly string[];
    }
);

/** The last command, until another card is selected. */
export const pastedStore = createStore<{ readonly pasted?: Pasted | undefined }>(() => ({}));

/** The form with a chip in place of each likely token that is still to decide. */
export function withHeldTokens(form: Request): Request {
  const likely = tokensIn(form).filter(({ isLikely, value }) => isLikely && !isDeclined(value));
  return withoutTokens(form, new Map(likely.map((token) => [token.value, holdToken(token)])));
}

/** The time limit joins the undo step of the form. */
function setTimeLimit(backend: Backend, id: string, timeoutMs: number): void {
  const node = getSketch(backend).card(id)?.node;
  const { gestures, done } = documentStore.getState().history;
  const last = gestures[done - 1];
  if (node === undefined) return;
  const command = {
    type: 'set-options',
    id: node.id,
    options: { ...optionsOf(node), timeoutMs },
  } as const;
  if (last === undefined) performGesture(`Change ${id}`, command);
  else amendGesture(last.label, ...last.commands, command);
}

export async function pasteCurl(backend: Backend, id: string, command: string): Promise<void> {
  const read = readCurl(command);
  openPanel(id, 'url');
  if (typeof read === 'string')
    return pastedStore.setState({ pasted: { card: id, refusal: read } });
  const typed = formOfCurl(read);
  const form = withHeldTokens(typed);
  const refusal = await changeForm(backend, id, form);
  if (refusal !== undefined) return pastedStore.setState({ pasted: { card: id, refusal } });
  if (read.timeoutMs !== undefined) setTimeLimit(backend, id, read.timeoutMs);
  noteSamples([
    form.body ?? null,
    rowsOf(form.headers).flatMap(([name, one]) => (/authorization/iu.test(name) ? [] : [one])),
  ]);
  settleNames(backend, { all: true });
  const card = selectionStore.getState().selectedNode ?? id;
  const masked = tokensIn(typed)
    .filter(({ isLikely }) => isLikely)
    .reduce((text, { value }) => text.replaceAll(value, tokenStart(value)), command.trim());
  pastedStore.setState({ pasted: { card, command: masked, notes: read.notes, usual: read.usual } });
  openPanel(card, 'url');
}
