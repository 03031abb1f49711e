/** The settings of Send traffic, and the arguments that they give each call. Pure. */
import type { DagInvocationBody } from '@stormglass/contract';
import type { Texts } from '../document/run-form-store.ts';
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
  readonly fields: readonly ArgumentField[];
  /** Field id → its values as in the card Input, one on each line. */
  readonly inputs: ReadonlyMap<string, string>;
  /** The DAG's saved inputs, by name. */
  readonly saved: ReadonlyMap<string, Texts>;
  /** The calls take `saved` in turn, in place of `inputs`. */
  readonly takesSaved: boolean;
}

type Inputs = Pick<TrafficPlan, 'fields' | 'inputs' | 'saved' | 'takesSaved'>;

const linesOf = (text = ''): readonly string[] =>
  text.split('\n').filter((line) => line.trim() !== '');

function readCall({ fields, inputs, saved, takesSaved }: Inputs, n: number) {
  const texts = fields.map(({ id }) => {
    const lines = takesSaved
      ? Array.from(saved.values(), (one) => one.get(id))
      : linesOf(inputs.get(id));
    return [id, lines[(n - 1) % lines.length]?.replaceAll('{n}', String(n)) ?? ''] as const;
  });
  return readArguments(fields, new Map(texts));
}

/** The arguments of call `n`, counted from 1: each field's next line, with the number in place of `{n}`. */
export const argumentsOfCall = (plan: Inputs, n: number): DagInvocationBody['arguments'] =>
  readCall(plan, n).arguments;

/** The number of saved inputs, or of lines in the longest field. */
const inputCount = ({ fields, inputs, saved, takesSaved }: Inputs): number =>
  takesSaved ? saved.size : Math.max(0, ...fields.map(({ id }) => linesOf(inputs.get(id)).length));

/** The fields that are required and empty, or that have a line which cannot be sent. */
export const inputErrors = (plan: Inputs): FieldErrors =>
  new Map(
    Array.from({ length: Math.max(1, inputCount(plan)) }, (_, index) => index + 1).flatMap((n) =>
      Array.from(readCall(plan, n).errors),
    ),
  );
