/** Loads the saving code lazily, to keep it out of the first script. */
import type { Backend } from '../base/backend/backend.ts';
export const loadSaving = () => import('../author/saving/save.ts');

/** Saves the open DAG and its functions. Resolves to whether everything was saved. */
export async function saveEverything(backend: Backend): Promise<boolean> {
  const { saveOpen } = await loadSaving();
  return saveOpen(backend);
}
