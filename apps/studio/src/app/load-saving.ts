/** Loads the code for drafts lazily, to keep it out of the first script. */
import type { Backend } from '../base/backend/backend.ts';

export const loadEditorDraft = () => import('../author/saving/editor-draft.ts');
export const loadPublishing = () => import('../author/library/publish-open.ts');

export const leadsToFault = async (backend: Backend): Promise<boolean> =>
  (await import('./lead-to-fault.ts')).leadToFault(backend);

/** @param onLoaded is called when the code is there, or cannot be loaded */
export async function publishDraft(backend: Backend, onLoaded?: () => void): Promise<void> {
  const loading = Promise.all([import('./lead-to-fault.ts'), import('./publish-and-tell.ts')]);
  const [{ leadToFault }, { publishAndTell }] = await loading.finally(onLoaded);
  if (!leadToFault(backend)) await publishAndTell(backend);
}

export const discardDraft = async (backend: Backend): Promise<void> =>
  (await loadEditorDraft()).discard(backend);
