/**
 * Converts a request's value to the number or boolean with which TypeScript annotates its port
 * (docs/guides/endpoints.md#arguments).
 */
import {
  booleanOfText,
  fail,
  numberOfText,
  type Parameter,
  type PlannedNode,
  type Result,
  succeed,
} from '@stormglass/core';

/** A port of a sub-DAG has the type of the first port inside it that has one. */
function typeOf({ parameters, subDag }: PlannedNode, name: string): Parameter['type'] {
  if (subDag === undefined) return parameters.find((parameter) => parameter.name === name)?.type;
  return subDag.ports
    .flatMap((port) => (port.name === name ? (subDag.plan.get(port.node) ?? []) : []))
    .map((inner) => typeOf(inner, name))
    .find((type) => type !== undefined);
}

function converted(value: unknown, type: 'number' | 'boolean'): unknown {
  if (value === null || typeof value === type) return value;
  if (typeof value !== 'string' && typeof value !== 'number') return undefined;
  return (type === 'number' ? numberOfText : booleanOfText)(`${value}`);
}

/**
 * Takes and returns JSON text. The result is `undefined` for an optional field that was left blank.
 */
export function typedValueOf(
  port: { readonly planned: PlannedNode; readonly name: string; readonly required: boolean },
  text: string,
): Result<string | undefined> {
  const { planned, name, required } = port;
  const type = typeOf(planned, name);
  if (type === undefined || text === 'null') return succeed(text);
  if (text === '""' && !required) return succeed(undefined);
  const sent: unknown = JSON.parse(text);
  const isList = type.endsWith('[]');
  const scalar = type.startsWith('number') ? 'number' : 'boolean';
  // A name that a query has only once gives no list.
  const values = (isList ? [sent].flat() : [sent]).map((one) => converted(one, scalar));
  if (!values.includes(undefined)) return succeed(JSON.stringify(isList ? values : values[0]));
  const detail = `The parameter ${name} takes ${type}, not ${text.slice(0, 60)}.`;
  return fail({ type: 'invalid-request', detail, node: planned.id, parameter: name });
}
