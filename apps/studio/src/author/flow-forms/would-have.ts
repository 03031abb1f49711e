/**
 * An output's verdicts on the outcomes of recent runs, and the members that those offer. Pure.
 */
import {
  type ConditionSubject,
  evaluateCondition,
  parseCondition,
  type Result,
} from '@stormglass/core';
import { type Output } from '../../base/document/outputs.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { type KnownSubject, memberPath } from '../fields/fields.ts';
import type { PastOutcome } from '../fields/use-past-outcomes.ts';

export interface Verdict {
  /** `undefined` if the outcome is not known. */
  readonly isTaken: boolean | undefined;
  /** The value that decided, or the reason why nothing is known. */
  readonly text: string;
}

const valueText = (value: unknown): string =>
  value === undefined ? 'undefined' : JSON.stringify(value);

function evaluated(text: string, subject: ConditionSubject): Result<unknown> | undefined {
  const parsed = parseCondition(text);
  return parsed.ok && 'expression' in parsed.condition
    ? evaluateCondition(parsed.condition, subject)
    : undefined;
}

function valueOf(text: string, subject: ConditionSubject): unknown {
  const value = evaluated(text, subject);
  return value?.ok === true ? value.value : undefined;
}

function isTaken(output: Output, siblings: readonly Output[], subject: KnownSubject): boolean {
  const kind = outputKindOf(output);
  if (kind === 'timeout' || subject.isTimedOut === true)
    return kind === 'timeout' && subject.isTimedOut === true;
  if ((kind === 'error') !== 'error' in subject) return false;
  if (kind !== 'else') return output.when === undefined || Boolean(valueOf(output.when, subject));
  return !siblings.some((other) => outputKindOf(other) === 'when' && isTaken(other, [], subject));
}

const PATH = /\b(?:result|error)(?:\.[A-Za-z_$][\w$]*|\[\d+\]|\["(?:[^"\\]|\\.)*"\])*/u;

/** @param siblings the node's outputs, whose conditions decide `else` */
export function verdictOf(
  output: Output,
  siblings: readonly Output[],
  { subject }: PastOutcome,
): Verdict {
  if (typeof subject === 'string') return { isTaken: undefined, text: subject };
  if ([output, ...siblings].some(({ when = '' }) => evaluated(when, subject)?.ok === false))
    return { isTaken: undefined, text: 'fails: text against number' };
  const root = 'error' in subject ? 'error' : 'result';
  const [named] = [output.when, output.value, ...siblings.map(({ when }) => when)]
    .flatMap((text) => PATH.exec(text ?? '')?.[0] ?? [])
    .filter((path) => path.startsWith(root) && path !== 'error');
  return {
    isTaken: isTaken(output, siblings, subject),
    text: valueText(valueOf(named ?? (root === 'error' ? 'error.message' : root), subject)),
  };
}

export interface Member {
  readonly path: string;
  readonly text: string;
}

const MEMBERS_MAX = 50;
const TYPED_PATH = /(?:^|[\s(!&|=<>])((?:result|error)(?:\.[A-Za-z_$][\w$]*|\[\d+\])*)\.([\w$]*)$/u;
const ERROR_MEMBERS = { name: undefined, message: undefined, code: undefined, type: undefined };

function entriesOf(holder: unknown): [string, unknown][] {
  if (Array.isArray(holder) || typeof holder === 'string') return [['length', holder.length]];
  return typeof holder === 'object' && holder !== null ? Object.entries(holder) : [];
}

/** The completions of the path at the end of `text`, from the first subject that has any. */
export function membersFor(text: string, subjects: readonly KnownSubject[]): readonly Member[] {
  const [, holder, begun = ''] = TYPED_PATH.exec(text) ?? [];
  if (holder === undefined) return [];
  const entries =
    subjects
      .map((subject) => entriesOf(valueOf(holder, subject)))
      .find((found) => found.length > 0) ??
    entriesOf(holder === 'error' ? ERROR_MEMBERS : undefined);
  return entries
    .filter(([name]) => name.startsWith(begun) && name !== begun)
    .slice(0, MEMBERS_MAX)
    .map(([name, value]) => ({
      path: memberPath(holder, name),
      text: value === undefined ? '' : valueText(value),
    }));
}

export function completed(text: string, { path }: Member): string {
  const [, holder = '', begun = ''] = TYPED_PATH.exec(text) ?? [];
  return text.slice(0, -`${holder}.${begun}`.length) + path;
}

/** The comparisons that fit the field which is all of `text`, by its known value. */
export function comparisonsFor(text: string, subjects: readonly KnownSubject[]): readonly string[] {
  if (PATH.exec(text)?.[0] !== text) return [];
  const value = subjects.map((subject) => valueOf(text, subject)).find((one) => one !== undefined);
  if (typeof value === 'number') return ['> ', '>= ', '< ', '<= ', '== '];
  return typeof value === 'string'
    ? ['==', '!='].map((sign) => `${sign} ${JSON.stringify(value)}`)
    : [];
}
