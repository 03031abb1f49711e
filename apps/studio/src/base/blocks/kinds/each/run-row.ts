/** The node of a *For each* that is called for each item. */
import type { FormOf, RowForm } from '../../../document/forms.ts';
import { withFailedBlock } from './failed-block.ts';
import type { KeyedItem } from './run.ts';
import { playAdd } from '../add/run.ts';
import { playGet } from '../get/run.ts';
import { playIf } from '../if/run.ts';
import { playMake } from '../make/run.ts';
import { playPut } from '../put/run.ts';
import { playRequest } from '../request/run.ts';
import { playResume } from '../resume/run.ts';
import type { Scope } from '../../code/scope.ts';
import { playDelete } from '../delete/run.ts';
import { playMerge } from '../merge/run.ts';

// The item passes all blocks of the row, unless an If says No.
export async function playRow({ row, isKeyed }: FormOf<'row'>, scope: Scope) {
  const { cloud, results } = scope;
  const { item, claim }: Partial<KeyedItem> = isKeyed ? Object(scope.item) : { item: scope.item };
  // A failure forgets the claim, but not what was sent. So such an item has the same keys in every run.
  const itemKey = claim === undefined ? cloud.invocation.key : await digestOf(claim);
  let result = item;
  for (const form of row) {
    // Two requests of one item must not share a key.
    const invocation = { ...cloud.invocation, key: `${itemKey}-${form.firstId ?? form.id}` };
    const own = await playBlock(form, { ...scope, item, cloud: { ...cloud, invocation } }).catch(
      (error: unknown) => Promise.reject(withFailedBlock(error, form.id)),
    );
    results.set(form.id, own);
    if (form.block !== 'if') result = own;
    else if (Object(own).ok !== true) return { isSkipped: true, at: form.id };
  }
  return { result };
}

async function digestOf(text: string): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
  return Array.from(new Uint8Array(digest, 0, 16), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');
}

function playBlock(form: FormOf<RowForm['block']>, scope: Scope): Promise<unknown> {
  switch (form.block) {
    case 'get':
      return playGet(form, scope);
    case 'put':
      return playPut(form, scope);
    case 'merge':
      // What an item sees depends on the items beside it, so it is not passed on.
      return playMerge(form, scope).then(() => undefined);
    case 'delete':
      return playDelete(form, scope);
    case 'add':
      return playAdd(form, scope);
    case 'make':
      return playMake(form, scope);
    case 'request':
      return playRequest(form, scope);
    case 'if':
      return playIf(form, scope);
    case 'resume':
      return playResume(form, scope);
  }
}
