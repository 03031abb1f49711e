/** Ties the page's drafts to its space, which an address without `/s/:space` leaves to the sign-in. */
import type { Backend } from '../base/backend/backend.ts';
import { setDraftSpace } from '../base/storage/draft-storage.ts';
import { browserStorage } from '../base/storage/safe-storage.ts';

/** Lets a page open the right drafts while the server is unreachable. Absent for `main`. */
const OWN_SPACE = 'stormglass.own-space';

export function bindToSpace(backend: Backend): void {
  let bound: string | undefined;
  backend.auth.subscribe(({ status, person }) => {
    if (status !== 'signed-in') return;
    if (person?.space === 'main') browserStorage.removeItem(OWN_SPACE);
    else if (person !== undefined) browserStorage.setItem(OWN_SPACE, person.space);
    const space = backend.space ?? browserStorage.getItem(OWN_SPACE) ?? 'main';
    if (bound === undefined) setDraftSpace(space);
    // Another person or another role: everything in memory belongs to the former space.
    else if (bound !== space) location.reload();
    bound = space;
  });
}
