/** Makes a DAG that exists only in this browser, under a name that has no past. */
import { listDags } from '@stormglass/client';
import type { DagName } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { findLastRun } from '../backend/last-run.ts';
import { whileBusy } from '../ui/busy.ts';
import { withNewSeenPrefix } from './box-nodes.ts';
import { documentStore, getDocument } from './document-store.ts';
import { createDocument } from './open-document.ts';
import { copyForm } from './run-form-store.ts';
import { storedNames } from './stored-document.ts';

const UNTITLED = 'untitled';
const NUMBERED_MAX = 9;
/** Leaves room for `-copy` and an ending in a name's 64 characters. */
const STEM_LENGTH_MAX = 52;

export const isUntitled = (name: DagName): boolean => /^untitled(?:-\w+)?$/u.test(name);

/** Runs belong to a name: those of a deleted DAG, of a renamed one, and of an unpublished draft. */
export async function freshName(backend: Backend, stem = UNTITLED): Promise<DagName> {
  const listed = await listDags(backend);
  const taken = new Set([
    ...storedNames(),
    ...(listed.ok ? listed.value.map(({ name }) => name) : []),
  ]);
  for (let count = 1; listed.ok && count <= NUMBERED_MAX; count += 1) {
    const name = count === 1 ? stem : `${stem}-${count}`;
    if (taken.has(name)) continue;
    const runs = await findLastRun(backend, { dag: name });
    if (runs.ok && runs.value.invocations.length === 0) return name;
  }
  return `${stem}-${Math.random().toString(36).slice(2, 7)}`;
}

export const newDag = async (backend: Backend): Promise<DagName> =>
  createDocument(await whileBusy(freshName(backend)));

/** Copies the open DAG as it is on the screen, with its inputs. The copy calls the same functions. */
export async function duplicateDag(backend: Backend): Promise<DagName> {
  const [{ name }, document] = [documentStore.getState(), getDocument()];
  const copy = await whileBusy(freshName(backend, `${name.slice(0, STEM_LENGTH_MAX)}-copy`));
  copyForm(
    name,
    createDocument(copy, { ...document, nodes: document.nodes.map(withNewSeenPrefix) }),
  );
  return copy;
}
