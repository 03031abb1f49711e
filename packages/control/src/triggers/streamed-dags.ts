/**
 * Checks that an endpoint with `stream` can run a DAG. A single call must produce the response while the
 * caller waits, so the DAG may have neither several sinks nor a wait.
 */
import { type Failure, hasWaits, sinksOf } from '@stormglass/core';
import type { DagDraft } from '../catalog/drafts.ts';

export function checkStream(
  trigger: string,
  name: string,
  find: (name: string) => DagDraft | undefined,
): Failure | undefined {
  const dag = find(name);
  if (dag === undefined) return undefined;
  const sinks = sinksOf(dag);
  if (sinks.length <= 1 && !hasWaits(dag, find)) return undefined;
  const [fault, remedy] =
    sinks.length > 1
      ? [`several sinks (${sinks.slice(0, 5).join(', ')})`, 'Let one node come last']
      : ['a wait', 'Start the part that waits with cloud.start'];
  const detail =
    `The endpoint ${trigger} has "stream", so its DAG ${name} cannot have ${fault}. ` +
    `${remedy}, or save the trigger without "stream".`;
  return { type: 'invalid-request', detail, trigger, dag: name };
}
