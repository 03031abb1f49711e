/** The texts and objects of a pasted command, with its secrets and its idempotency key set apart. Pure. */
import { isRecord } from '../../../base/document/stored-document.ts';

/** The idempotency key of the node's call, which each run has for itself. */
export const RUN_KEY = { run: 'key' } as const;

export type Part = string | { readonly secret: string } | typeof RUN_KEY;
export type Member = readonly [name: string, template: Template];

export type Template =
  | { readonly text: readonly Part[] }
  | { readonly members: readonly Member[] }
  | { readonly items: readonly Template[] }
  | { readonly value: unknown };

/** A longer list stays one value, since a form would have a row for each item. */
const ITEMS_MAX = 100;

/** A form trims the name of a row, and needs one. */
const isRowName = (name: string): boolean => name !== '' && name === name.trim();

export function templateOf(value: unknown): Template {
  if (typeof value === 'string') return { text: [value] };
  if (Array.isArray(value) && value.length <= ITEMS_MAX)
    return { items: value.map((one) => templateOf(one)) };
  if (!isRecord(value) || !Object.keys(value).every(isRowName)) return { value };
  return { members: Object.entries(value).map(([name, one]) => [name, templateOf(one)]) };
}
