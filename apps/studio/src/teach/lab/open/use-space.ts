/** The server behind the open experiment. */
import { use } from 'react';
import { useStore } from 'zustand';
import { type Backend, BackendContext } from '../../../base/backend/backend.ts';
import { labStore } from '../lab-store.ts';

/** `undefined` unless the experiment came from a DAG or a run: code from a link must not choose keys. */
export function useSpace(): Backend | undefined {
  const backend = use(BackendContext);
  const isFromStudio = useStore(labStore, ({ open }) => open?.origin.editHref !== undefined);
  return isFromStudio ? backend : undefined;
}
