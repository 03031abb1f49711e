/** The draft that was replayed last, which the comparison's page needs in another tab. */
import type { ReplayBody } from '@stormglass/contract';
import { withBase } from '../../address/base-path.ts';

export type ReplayedDraft = NonNullable<ReplayBody['draft']>;

const keyOf = (space: string | undefined): string =>
  `stormglass.replayed-draft ${withBase('/')} ${space ?? ''}`;

export function keepReplayedDraft(space: string | undefined, draft: ReplayedDraft): void {
  try {
    localStorage.removeItem(keyOf(space));
    localStorage.setItem(keyOf(space), JSON.stringify(draft));
  } catch {
    // Without room for it, the comparison's page says that it has no draft.
  }
}

export function loadReplayedDraft(space: string | undefined): ReplayedDraft | undefined {
  try {
    return JSON.parse(localStorage.getItem(keyOf(space)) ?? '');
  } catch {
    return undefined;
  }
}
