/**
 * Finds the items that *Only new items* has sent, and would forget if one version of a DAG replaced another.
 */
import { type ApiResult, countKeys } from '@stormglass/client';
import { canonicalJson } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { boxesOf } from '../../base/blocks/drawn-names.ts';
import type { Program } from '../../base/blocks/program.ts';
import { textPartsOf } from '../../base/document/form-values.ts';

export interface ForgottenItems {
  readonly box: string;
  readonly count: number;
}

/** A box knows an item again only under the same prefix, and by the same fields. */
const memoriesOf = (program: Program) =>
  boxesOf(program).flatMap(({ id, form }) => {
    if (form?.block !== 'each' || form.onlyNew === undefined) return [];
    const { onlyNew, by = '' } = form;
    const parts = (textPartsOf(by) ?? [by]).filter((part) => part !== '');
    return { box: id, prefix: onlyNew.prefix, by: canonicalJson(parts) };
  });

export async function loadForgottenItems(
  backend: Backend,
  before: Program,
  after: Program,
): Promise<ApiResult<readonly ForgottenItems[]>> {
  const kept = memoriesOf(after);
  const forgotten: ForgottenItems[] = [];
  for (const { box, prefix, by } of memoriesOf(before)) {
    if (kept.some((memory) => memory.prefix === prefix && memory.by === by)) continue;
    const count = await countKeys(backend, { prefix });
    if (!count.ok) return count;
    if (count.value > 0) forgotten.push({ box, count: count.value });
  }
  return { ok: true, value: forgotten };
}
