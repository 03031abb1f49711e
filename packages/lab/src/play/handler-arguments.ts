/**
 * Fills the open ports of an `onFailure`'s handler with the values of their names, as the controller does.
 */
import { type Dag, type EncodedValue, eventFunctionOf, planDag } from '@stormglass/core';
import type { Argument, ArgumentMap } from '@stormglass/runtime';
import type { Definitions } from './program.ts';

export function handlerArguments(
  dag: Dag,
  values: ReadonlyMap<string, EncodedValue>,
  { functions, dags }: Definitions,
): ArgumentMap {
  const plan = planDag(
    dag,
    (name) => functions.get(name),
    (name) => dags.get(name),
  );
  if (!plan.ok) throw new Error(plan.failure.detail);
  const bound: ArgumentMap = new Map();
  for (const planned of plan.value.values()) {
    const own = new Map<string, Argument>();
    for (const { name } of planned.parameters) {
      const value = values.get(eventFunctionOf(planned, name) === undefined ? name : 'event');
      if (value !== undefined && !planned.fromEdges.has(name)) own.set(name, { value });
    }
    bound.set(planned.id, own);
  }
  return bound;
}
