/** The values by which a person knows a run. Pure. */
import type { InvocationStatus } from '@stormglass/contract';

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The question's fields, or else the input's. A lone object stands for its members. */
export function knownFieldsOf(
  { dag, arguments: given = {} }: InvocationStatus,
  question: unknown,
): [string, unknown][] {
  const parameters = dag === undefined ? [given] : Object.values(given).filter(isRecord);
  const all: [string, unknown][] =
    question === undefined
      ? parameters.flatMap((one) => Object.entries(one))
      : [['question', question]];
  const only = all.length === 1 ? all[0]?.[1] : undefined;
  return isRecord(only) ? Object.entries(only) : all;
}
