/** The drafts that open dialogs are replaying, which the comparison's page needs in another tab. */
import type { ReplayBody } from '@stormglass/contract';
import { tagOfText } from '@stormglass/core';
import { useEffect, useMemo } from 'react';
import { withBase } from '../../address/base-path.ts';

export type ReplayedDraft = NonNullable<ReplayBody['draft']>;

const keyOf = (space: string | undefined, tag: string): string =>
  `stormglass.replayed-draft ${withBase('/')} ${space ?? ''} ${tag}`;

/** Keeps the draft for as long as the component is shown, and returns its tag. */
export function useKeptDraft(space: string | undefined, draft: ReplayedDraft): string {
  const [text, tag] = useMemo(() => {
    const json = JSON.stringify(draft);
    return [json, tagOfText(json)] as const;
  }, [draft]);
  useEffect(() => {
    const remove = (): void => localStorage.removeItem(keyOf(space, tag));
    try {
      localStorage.setItem(keyOf(space, tag), text);
    } catch {
      // Without room for it, the comparison's page says that it has no draft.
      return undefined;
    }
    addEventListener('pagehide', remove);
    return () => {
      removeEventListener('pagehide', remove);
      remove();
    };
  }, [space, tag, text]);
  return tag;
}

export function loadReplayedDraft(
  space: string | undefined,
  tag: string,
): ReplayedDraft | undefined {
  try {
    return JSON.parse(localStorage.getItem(keyOf(space, tag)) ?? '');
  } catch {
    return undefined;
  }
}
