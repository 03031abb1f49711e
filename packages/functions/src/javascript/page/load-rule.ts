/**
 * Loads a rule: a JavaScript module whose default export judges a play.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import { enterSlot } from '../bridge/host.ts';
import { thrownText } from '../bridge/thrown.ts';
import { parseThrown, thrownError } from '../calls/thrown-error.ts';
import { compileRule } from './compile-module.ts';
import { simulatedGlobals } from './simulated-globals.ts';
import { announce } from './watch-user-code.ts';

const FILE_NAME = 'rule.js';

/** Returns the rule's result. If the rule throws, fails with the error's message as `detail`. */
type Rule = (...values: readonly unknown[]) => Result<unknown>;

/**
 * Fails like {@link compileRule}. A verdict depends only on the arguments: every
 * call gets fresh module state, and time and random numbers are constant.
 */
export function loadRule(source: string, globals: object = {}): Result<Rule> {
  const compiled = compileRule(source, FILE_NAME);
  if (!compiled.ok) return compiled;
  return succeed<Rule>((...values) => {
    announce({ kind: 'rule' });
    enterSlot(0);
    try {
      return succeed(
        compiled.value(
          Object.assign(
            simulatedGlobals({
              nowMs: () => 0,
              dateMs: () => 0,
              mathRandom: () => 0.5,
              cryptoRandom: () => 0.5,
            }),
            globals,
          ),
        )(...values),
      );
    } catch (thrown) {
      const error = thrownError(parseThrown(thrownText(thrown)), FILE_NAME);
      return fail({ type: 'function-failed', detail: error.message, error });
    }
  });
}
