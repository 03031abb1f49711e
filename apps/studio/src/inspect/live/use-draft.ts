/** The DAG's draft in the Live view. It is the editor's: the same document, and the same code. */
import { type Draft, draftIdOf } from '@stormglass/contract';
import { functionsCalledBy } from '@stormglass/core';
import { useEffect, useRef, useState } from 'react';
import { draftForRun } from '../../author/saving/editor-draft.ts';
import { questionStore } from '../../author/saving/question-store.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import {
  documentStore,
  hasUnsavedChanges,
  useDocument,
  useOpenDocument,
} from '../../base/document/document-store.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { openDocument, type PlaceNodes } from '../../base/document/open-document.ts';
import { trafficStoreOf } from '../../base/traffic/traffic-store.ts';

/** Only a DAG without places needs the editor's layout. */
export const placeNodes: PlaceNodes = async (backend, document) =>
  (await import('../../author/canvas/layout/tidy.ts')).placeNodes(backend, document);

export interface LiveDraft {
  /** The document is this DAG's, so it can be changed. */
  readonly isOpen: boolean;
  readonly isDraft: boolean;
  /** As a run brings it. Absent until the server has checked it, and if it is refused. */
  readonly checked?: { readonly draft: Draft; readonly id: string } | undefined;
}

/** A draft that was changed, published or discarded must not keep writing keys out of sight. */
function useTrafficEndsWith(draftId: string | undefined): void {
  const backend = useBackend();
  const before = useRef(draftId);
  useEffect(() => {
    const sent = trafficStoreOf(backend).getState();
    if (
      before.current !== draftId &&
      sent?.draftId !== undefined &&
      sent.draftId === before.current
    )
      sent.stop();
    before.current = draftId;
  }, [backend, draftId]);
}

/** @param etag that of the published DAG, once it is known to exist under this name */
export function useDraft(name: string, etag: string | undefined): LiveDraft {
  const backend = useBackend();
  const mayChange = useMayChange();
  useEffect(() => {
    if (!mayChange || etag === undefined) return;
    const open = documentStore.getState();
    // Opening it again takes over what somebody else has published.
    const isKept = open.name === name && (open.isSaving || hasUnsavedChanges(open));
    if (!isKept) void openDocument(backend, name, placeNodes);
  }, [backend, mayChange, name, etag]);
  useEffect(() => () => questionStore.getState()?.choose('cancel'), []);

  const isOpen = useOpenDocument(
    (open) => mayChange && open.name === name && open.phase.status === 'open',
  );
  const document = useDocument();
  const code = useFunctions(({ drafts }) =>
    functionsCalledBy(document)
      .map((one) => drafts.get(one)?.source ?? '')
      .join(''),
  );
  const isDagChanged = useOpenDocument(hasUnsavedChanges);
  const isDraft = isOpen && (isDagChanged || code !== '');
  const [last, setLast] = useState<Pick<LiveDraft, 'checked'> & { of: readonly unknown[] }>();
  useEffect(() => {
    if (!isDraft) return undefined;
    const left = new AbortController();
    void draftForRun(backend).then(({ draft } = {}) => {
      if (!left.signal.aborted)
        setLast({ checked: draft && { draft, id: draftIdOf(draft) }, of: [document, code] });
    });
    return () => left.abort();
  }, [backend, isDraft, document, code]);
  const isChecked = isDraft && last?.of[0] === document && last.of[1] === code;
  const checked = isChecked ? last.checked : undefined;
  useTrafficEndsWith(checked?.id);
  return { isOpen, isDraft, checked };
}
