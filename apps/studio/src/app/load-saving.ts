/** Loads the code for drafts lazily, to keep it out of the first script. */
import type { Backend } from '../base/backend/backend.ts';

export const loadEditorDraft = () => import('../author/saving/editor-draft.ts');
export const loadPublishing = () => import('../author/saving/publish.ts');

export const leadsToFault = async (backend: Backend): Promise<boolean> =>
  (await import('./lead-to-fault.ts')).leadToFault(backend);

export async function publishDraft(backend: Backend): Promise<void> {
  if (!(await leadsToFault(backend)))
    await (await import('./publish-and-tell.ts')).publishAndTell(backend);
}

export const discardDraft = async (backend: Backend): Promise<void> =>
  (await loadEditorDraft()).discard(backend);
