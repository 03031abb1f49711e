/** Publishes the draft and says so. A new endpoint's address is in the start's panel, which opens. */
import { showNote } from '../author/canvas/interaction-store.ts';
import { hasEditorDraft } from '../author/saving/editor-draft.ts';
import { publishOpen } from '../author/library/publish-open.ts';
import type { Backend } from '../base/backend/backend.ts';
import { START } from '../base/blocks/drawing.ts';
import { documentStore, getDocument } from '../base/document/document-store.ts';
import { closeWorkbench } from '../base/document/workbench-store.ts';
import { selectNode } from '../base/document/selection-store.ts';

export async function publishAndTell(backend: Backend): Promise<void> {
  if (!hasEditorDraft(backend)) return;
  const { triggers = [] } = getDocument();
  const http = triggers.find(({ body, etag }) => etag === undefined && body?.http)?.body?.http;
  await publishOpen(backend);
  if (hasEditorDraft(backend) || documentStore.getState().saveProblem !== undefined) return;
  if (http === undefined) return showNote('Published.');
  selectNode(START);
  closeWorkbench();
  showNote(`Published. The panel shows how to call ${http.method} ${http.path}.`);
}
