/**
 * Judges one whole interleaving by a user's rule (docs/studio/lab.md#rules).
 */
import type { Experiment, Verdict } from '@stormglass/contract/lab';
import type { Result } from '@stormglass/core';
import type { LabCode } from '../play/lab-session.ts';
import type { PlayedInterleaving } from './played-interleaving.ts';
import { RuleInput } from './rule-input.ts';
import { same } from './same.ts';

const WITNESSES_MAX = 8;

type Rule = (input: object) => Result<unknown>;

/** Adds `loadRule` from `@stormglass/functions/page`. */
export interface RuleCode extends LabCode {
  readonly loadRule: (source: string, globals: object) => Result<Rule>;
}

/** Throws an error that names the cause if there is no usable rule. */
export function ruleOf({ rule }: Experiment, code: RuleCode): Rule {
  if (rule === undefined) throw new Error('The experiment has no rule.');
  const loaded = code.loadRule(rule.source, { same });
  if (!loaded.ok) throw new Error(`The rule cannot be read: ${loaded.failure.detail}`);
  return loaded.value;
}

function errorOf(answer: Result<unknown>, { undefinedPath }: RuleInput): string {
  if (!answer.ok) {
    const { detail } = answer.failure;
    return undefinedPath !== undefined && detail.includes('undefined')
      ? `${undefinedPath} is undefined`
      : detail;
  }
  if (answer.value instanceof Promise) return 'it must not be async';
  const returned =
    answer.value === undefined ? 'nothing' : `a value of type ${typeof answer.value}`;
  return `it returned ${returned} instead of true or false`;
}

function ask(rule: Rule, input: RuleInput): Verdict {
  const answer = rule(input.argument());
  const { step, witnesses, missing, missingKeys, blindSpots } = input;
  if (step === Infinity) return { status: 'unjudged', step: 0, witnesses: [], missing: [] };
  const seen = {
    step,
    witnesses: [...witnesses.values()].slice(-WITNESSES_MAX),
    missing: [...missing].slice(0, WITNESSES_MAX),
    missingKeys: [...missingKeys].slice(0, WITNESSES_MAX),
    ...(blindSpots.length > 0 && { blindSpots: [...blindSpots] }),
  };
  if (input.unknownPath !== undefined)
    return { ...seen, status: 'failed', error: `${input.unknownPath} is undefined` };
  if (answer.ok && typeof answer.value === 'boolean')
    return { ...seen, status: answer.value ? 'holds' : 'broken' };
  return { ...seen, status: 'failed', error: errorOf(answer, input) };
}

/**
 * A rule about the store alone that is true at the start must stay true after every step. Any other rule
 * sees the store at the end, so that `keys.count === 2` is not broken before anything has run.
 */
export function judge(rule: Rule, interleaving: PlayedInterleaving): Verdict {
  const input = new RuleInput(interleaving, interleaving.overStep);
  const atEnd = ask(rule, input);
  if (!input.hasUsedStore) return atEnd;
  const atStart = ask(rule, new RuleInput(interleaving, 0));
  if (atStart.status !== 'holds' || atStart.step > 0) return atEnd;
  for (let step = 1; step < interleaving.states.length; step += 1) {
    if (interleaving.states[step]?.keys === interleaving.states[step - 1]?.keys) continue;
    const verdict = ask(rule, new RuleInput(interleaving, step));
    if (verdict.step <= step && (verdict.status === 'broken' || verdict.status === 'failed'))
      return verdict;
  }
  return atEnd;
}
