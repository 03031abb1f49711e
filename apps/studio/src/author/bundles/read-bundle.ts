/** Reads a bundle from a file or a text, or explains why it is none. */
import { type Bundle, bundleBody } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';
import { migrateBundle } from '@stormglass/migrations';
import { isRecord } from '../../base/document/stored-document.ts';
import { readTextFile } from '../../base/ui/read-text-file.ts';

/** `reason` is a predicate to which the caller adds a subject. */
export type ReadBundle =
  | { readonly ok: true; readonly bundle: Bundle }
  | { readonly ok: false; readonly reason: string };

const ONLY_BUNDLES =
  'Only a bundle can be imported, not CSV or JSON lines. Keys go into its field "data".';

const refuse = (reason: string): ReadBundle => ({ ok: false, reason });

export async function readBundle(item: File | string): Promise<ReadBundle> {
  const read =
    typeof item === 'string' ? ({ ok: true, text: item } as const) : await readTextFile(item);
  const parsed = read.ok ? parseJsonText(read.text) : read;
  if (!parsed.ok) return refuse(read.ok ? `${parsed.reason} ${ONLY_BUNDLES}` : parsed.reason);
  const { value } = parsed;
  if (!isRecord(value) || !('stormglass' in value))
    return refuse('has no field "stormglass". Drop a single DAG or function onto the canvas.');
  if ('schedule' in value || 'level' in value) return refuse('is an experiment. The Lab opens it.');
  const checked = bundleBody.safeParse(migrateBundle(value));
  if (checked.success) {
    // What gets replaced or enabled is the reader's choice, whatever the file says.
    const { onConflict: _choice, enableTriggers: _enables, ...bundle } = checked.data;
    return { ok: true, bundle };
  }
  const [issue] = checked.error.issues;
  const path = issue?.path ?? [];
  return refuse(
    issue?.code === 'unrecognized_keys'
      ? `has the field /${[...path, issue.keys[0]].join('/')}, which a bundle does not have.`
      : `lacks the field /${path.join('/')}, or the field is not valid.`,
  );
}
