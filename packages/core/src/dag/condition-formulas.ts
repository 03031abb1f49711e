/**
 * Translates the conditions of one node into Boolean formulas over its outcome, so that `result.n > 5` is
 * known to exclude `result.n <= 5`. Different paths are treated as independent, so a formula may allow an
 * impossible outcome.
 */
import { compareTexts } from '../text/text-order.ts';
import { COMPARISONS, type Expression, isTruthy } from './expression.ts';
import { ALWAYS, type Choice, type Formula, type Formulas, NEVER } from './formulas.ts';

/**
 * A part of a condition that tests one subject: a single value, or a pair of values compared with each other.
 */
interface Test {
  readonly subject: string;
  /** The constant that the value is compared with. */
  readonly constant?: unknown;
  /** The cases to distinguish, if they are fixed in advance: for a pair of values, or for `error` itself. */
  readonly cases?: readonly unknown[];
  readonly holds: (value: unknown) => boolean;
}

const textOf = (expression: Expression): string => JSON.stringify(expression);

/** Sample pairs: less, equal and greater, then an equal and an unequal pair that have no ordering. */
const PAIRS = [
  [0, 1],
  [0, 0],
  [1, 0],
  [null, null],
  [null, 0],
] as const;

function testOf(expression: Expression): Test {
  if (expression.kind !== 'comparison') {
    const isError = expression.kind === 'path' && expression.names.join() === 'error';
    if (isError) return { subject: 'the error', cases: [true], holds: isTruthy };
    return { subject: textOf(expression), holds: isTruthy };
  }
  const { sign, left, right } = expression;
  const compare = (a: unknown, b: unknown): boolean => COMPARISONS.get(sign)?.(a, b) === true;
  if (right.kind === 'constant')
    return {
      subject: textOf(left),
      constant: right.value,
      holds: (one) => compare(one, right.value),
    };
  if (left.kind === 'constant')
    return {
      subject: textOf(right),
      constant: left.value,
      holds: (one) => compare(left.value, one),
    };
  const sides = [textOf(left), textOf(right)] as const;
  const isSwapped = sides[0] > sides[1];
  return {
    subject: sides.toSorted(compareTexts).join(),
    cases: PAIRS,
    holds: (pair) =>
      PAIRS.some(
        (candidate) =>
          candidate === pair &&
          compare(...(isSwapped ? ([candidate[1], candidate[0]] as const) : candidate)),
      ),
  };
}

function testsIn(expression: Expression): readonly Test[] {
  if (expression.kind === 'constant') return [];
  if (expression.kind === 'not') return testsIn(expression.operand);
  return expression.kind === 'and' || expression.kind === 'or'
    ? [...testsIn(expression.left), ...testsIn(expression.right)]
    : [testOf(expression)];
}

/**
 * One sample of each class of values that the tests can distinguish: the constants, and values between them.
 */
function casesOf(tests: readonly Test[]): readonly unknown[] {
  const constants = [...new Set([0, '', ...tests.map(({ constant }) => constant)])];
  const numbers = constants
    .filter((constant) => typeof constant === 'number')
    .toSorted((a, b) => a - b);
  const texts = constants.filter((constant) => typeof constant === 'string');
  const [least, greatest] = [-Number.MAX_VALUE, Number.MAX_VALUE];
  return [
    ...[undefined, null, false, true, {}, least, greatest],
    ...numbers.flatMap((number, at) => [number, number / 2 + (numbers[at + 1] ?? number) / 2]),
    ...texts.flatMap((text) => [text, `${text}\0`]),
  ];
}

/** @returns a function that gives, for any of these expressions, the formula for "its value is truthy" */
export function conditionFormulas(
  formulas: Formulas,
  expressions: readonly Expression[],
): (expression: Expression) => Formula {
  const subjects = new Map<string, { cases: readonly unknown[]; choice: Choice }>();
  for (const [subject, tests] of Map.groupBy(expressions.flatMap(testsIn), (one) => one.subject)) {
    const cases = tests[0]?.cases ?? casesOf(tests);
    subjects.set(subject, { cases, choice: formulas.choice(cases.length) });
  }
  const formulaOf = (expression: Expression): Formula => {
    if (expression.kind === 'constant') return isTruthy(expression.value) ? ALWAYS : NEVER;
    if (expression.kind === 'not') return formulas.not(formulaOf(expression.operand));
    if (expression.kind === 'and' || expression.kind === 'or')
      return formulas[expression.kind](formulaOf(expression.left), formulaOf(expression.right));
    const { subject, holds } = testOf(expression);
    const known = subjects.get(subject);
    return known === undefined
      ? formulas.variable()
      : formulas.among(known.choice, (index) => holds(known.cases[index]));
  };
  return formulaOf;
}
