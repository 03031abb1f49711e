/** Saving is no part of the first script: it arrives with its notices, right after the editor shows. */
export const loadSaving = () => import('../saving/save.ts');

/** Whether everything that is open is on the server now. */
export async function saveEverything(): Promise<boolean> {
  const { saveOpen } = await loadSaving();
  return saveOpen();
}
