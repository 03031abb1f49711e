/** Parses pasted or dropped text as a DAG, a function or a bundle, or explains why it is none. Pure. */
import { dagBody, type DagBody, functionBody, type FunctionBody } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';
import { migrateBody } from '@stormglass/migrations';
import { isRecord } from '../../base/document/stored-document.ts';

export type Pasted =
  | { readonly kind: 'dag'; readonly body: DagBody }
  | { readonly kind: 'function'; readonly name: string; readonly body: FunctionBody }
  | { readonly kind: 'bundle' }
  | { readonly kind: 'refused'; readonly reason: string };

const refuse = (reason: string): Pasted => ({ kind: 'refused', reason });

function foreignFormatOf(value: unknown): string | undefined {
  if (Array.isArray(value) && value.some((node) => isRecord(node) && 'wires' in node))
    return 'a Node-RED flow';
  if (!isRecord(value)) return undefined;
  if ('StartAt' in value) return 'a Step Functions state machine';
  return 'nodes' in value && isRecord(value['connections']) ? 'an n8n workflow' : undefined;
}

export function readPasted(text: string): Pasted {
  if (text.includes('\0'))
    return refuse('It is binary, or UTF-16 that was read as UTF-8. Save it as UTF-8.');
  const parsed = parseJsonText(text);
  if (!parsed.ok) return refuse(`It ${parsed.reason}`);
  const value = migrateBody(parsed.value);
  if (isRecord(value) && 'stormglass' in value) return { kind: 'bundle' };
  const format = foreignFormatOf(value);
  if (format !== undefined)
    return refuse(`It looks like ${format}, which Stormglass does not read.`);

  const code = functionBody.safeParse(value).data;
  if (code !== undefined) {
    return code.name === undefined
      ? refuse('It is a function without a "name".')
      : { kind: 'function', name: code.name, body: code };
  }
  if (!isRecord(value) || !Array.isArray(value['nodes']) || value['nodes'].length === 0)
    return refuse('It has no "nodes".');
  const dag = dagBody.safeParse(value);
  if (dag.success) return { kind: 'dag', body: dag.data };
  const [issue] = dag.error.issues;
  const path = issue?.path ?? [];
  return refuse(
    issue?.code === 'unrecognized_keys'
      ? `A DAG has no field /${[...path, issue.keys[0]].join('/')}.`
      : `The field /${path.join('/')} is missing or not valid.`,
  );
}
