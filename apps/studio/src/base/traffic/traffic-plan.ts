/** The settings of Send traffic, and the arguments that they give each call. Pure. */
import type { DagInvocationBody } from '@stormglass/contract';
import type { ConsistencyLevel } from '@stormglass/core';
import {
  type ArgumentField,
  type FieldErrors,
  readArguments,
} from '../run/form/invocation-form.ts';

/** A browser opens six HTTP/1.1 connections to a server, and the page needs one for itself. */
export const CALLERS_MAX = 5;
export const SECONDS_CHOICES = [10, 30, 60, 120, 300] as const;

export interface TrafficPlan {
  readonly callers: number;
  readonly seconds: number;
  readonly level: ConsistencyLevel;
  readonly fields: readonly ArgumentField[];
  /** Field id → its values as in the run form, one on each line. */
  readonly inputs: ReadonlyMap<string, string>;
}

type Inputs = Pick<TrafficPlan, 'fields' | 'inputs'>;

const linesOf = (text = ''): readonly string[] =>
  text.split('\n').filter((line) => line.trim() !== '');

function readCall({ fields, inputs }: Inputs, n: number) {
  const texts = fields.map(({ id }) => {
    const lines = linesOf(inputs.get(id));
    return [id, lines[(n - 1) % lines.length]?.replaceAll('{n}', String(n)) ?? ''] as const;
  });
  return readArguments(fields, new Map(texts));
}

/** The arguments of call `n`, counted from 1: each field's next line, with the number in place of `{n}`. */
export const argumentsOfCall = (plan: Inputs, n: number): DagInvocationBody['arguments'] =>
  readCall(plan, n).arguments;

/** The number of lines in the longest field. */
export const inputCount = ({ fields, inputs }: Inputs): number =>
  Math.max(0, ...fields.map(({ id }) => linesOf(inputs.get(id)).length));

/** The fields that are required and empty, or that have a line which cannot be sent. */
export const inputErrors = (plan: Inputs): FieldErrors =>
  new Map(
    Array.from({ length: Math.max(1, inputCount(plan)) }, (_, index) => index + 1).flatMap((n) =>
      Array.from(readCall(plan, n).errors),
    ),
  );
