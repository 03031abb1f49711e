/** A run's arguments as the texts of the form's fields. Pure. */
import type { NodeRun } from '@stormglass/contract';
import { hasMask, type NodeId, parseJsonText } from '@stormglass/core';
import { reusableData } from './hidden-inputs.ts';
import { type ArgumentField, typedText } from './invocation-form.ts';

/**
 * Values that the trace has truncated or hidden are left out, since nothing in the form would tell. So is a
 * port with a default, whose next change the text would override.
 */
export function textsOfRun(
  fields: readonly ArgumentField[],
  nodes: ReadonlyMap<NodeId, Pick<NodeRun, 'arguments'>>,
): ReadonlyMap<string, string> {
  return new Map(
    fields.flatMap(({ id, node, parameter, defaultText }): readonly [string, string][] => {
      const args = new Map(Object.entries(nodes.get(node)?.arguments ?? {})).get(parameter);
      if (args === undefined || defaultText !== undefined || hasMask(args)) return [];
      const parsed = parseJsonText(args);
      return parsed.ok && reusableData(parsed.value) !== undefined
        ? [[id, typedText(parsed.value)]]
        : [];
    }),
  );
}
