import type { Backend } from '../../backend/backend.ts';
import { runStoreOf } from '../../backend/run-store.ts';
import { openPanel } from '../../document/panel-store.ts';
import type { Access } from './node-accesses.ts';

/** Opens the panel of a read's or a write's node, with the reason for it unfolded. */
export function explainAccess(backend: Backend, access: Access): void {
  runStoreOf(backend).selectRecord(access.seq);
  if (access.node !== undefined) openPanel(access.node, 'access');
}
