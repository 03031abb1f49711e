/** The conditions of *If*, and of the filter of *For each*. */
import type { Condition, Conditions } from '../../document/forms.ts';
import { blamed, fill, valueError } from './fill.ts';
import { ORDERED_FORMS, orderedOf, orderOf } from './order.ts';
import { numberOf, shortText } from './read-as.ts';
import type { Scope, Sources } from './scope.ts';

// They are tested in order, and only until one decides.
export async function holdAll({ match, conditions }: Conditions, scope: Scope): Promise<boolean> {
  const deciding = match === 'any' && conditions.length > 0;
  for (const condition of conditions)
    if (holds(condition, await sidesOf(condition, scope), scope) === deciding) return deciding;
  return !deciding;
}

export async function sidesOf(
  { left, test, right }: Condition,
  scope: Scope,
): Promise<[unknown, unknown]> {
  const mayMiss = test.endsWith('empty') && isField(left);
  const lenient = mayMiss ? Object.assign({ else: null }, left, { as: undefined }) : left;
  return [await fill(lenient, scope), await fill(right, scope)];
}

// Comparing nothing, or values of two types, fails. So No always means no.
export function holds(condition: Condition, sides: [unknown, unknown], scope: Sources): boolean {
  const { test, isUntyped } = condition;
  if (test.endsWith('empty')) return isEmpty(sides[0]) === (test === 'is empty');
  const given = /^[<>]/u.test(test)
    ? sides
    : ([idAsString(sides[0]), idAsString(sides[1])] as const);
  const [left, right] = isUntyped ? inOneType(test, given[0], given[1]) : given;
  // A field that is left out equals nothing.
  if (left === undefined || right === undefined) return test === 'is not';
  const refuse = (advice = ''): never => {
    throw refusalOf(condition, sides, scope, advice);
  };
  if (left === null || right === null) return refuse();
  if (test === 'contains') {
    if (!Array.isArray(left))
      return typeof left === 'string' && typeof right === 'string'
        ? left.includes(right)
        : refuse();
    if (isUntyped) return left.some((one) => areEqual(...inOneType('is', one, right)));
    if (left.length > 0 && left.every((one) => typeof idAsString(one) !== typeof right)) refuse();
    return left.some((one) => areEqual(one, right));
  }
  const areNumbers = numberOf(left) !== undefined && numberOf(right) !== undefined;
  const advice = areNumbers ? '. Read a text as a number, or compare it with a text in quotes' : '';
  if (test.startsWith('is'))
    return typeof left === typeof right
      ? areEqual(left, right) === (test === 'is')
      : refuse(advice);
  const order = orderOf(left, right);
  if (order === undefined && !areNumbers) return refuse(`. ${orderAdviceOf(condition, sides)}`);
  if (order === undefined)
    return refuse(typeof left === typeof right ? '. Read both as numbers' : advice);
  if (test === '>' || test === '<=') return order > 0 === (test === '>');
  return order < 0 === (test === '<');
}

function orderAdviceOf({ left, right }: Condition, sides: [unknown, unknown]): string {
  const kinds = sides.map((side) => orderedOf(side)?.kind);
  if (!kinds.includes('day') || !kinds.includes('time')) return ORDERED_FORMS;
  const start: unknown = Object(left).$run ?? Object(right).$run;
  const other = start === 'day' ? 'start time' : 'start day';
  const advice =
    start === undefined
      ? 'Compare two days, or two times'
      : `Use ${other} in place of start ${String(start)}`;
  return `The day of a time depends on the time zone. ${advice}`;
}

// A long id is a string, but a function or a stored value may still have it as a number.
const idAsString = (value: unknown): unknown =>
  Number.isInteger(value) && !Number.isSafeInteger(value) ? String(value) : value;

// A URL has only texts, so its "1" is the number 1, and its "true" is true.
function inOneType(test: Condition['test'], left: unknown, right: unknown): [unknown, unknown] {
  const numbers: [unknown, unknown] = [numberOf(left), numberOf(right)];
  const isOrder = /^[<>]/u.test(test);
  // The texts "007" and "7" stay two.
  const hasNumber = test !== 'contains' && [typeof left, typeof right].includes('number');
  if ((isOrder || hasNumber) && !numbers.includes(undefined)) return numbers;
  const textOf = (one: unknown) =>
    !isOrder && (typeof one === 'number' || typeof one === 'boolean') ? String(one) : one;
  return [textOf(left), textOf(right)];
}

// The caller is blamed only if the fault cannot lie with a key or a service.
function refusalOf(
  condition: Condition,
  sides: [unknown, unknown],
  scope: Sources,
  advice: string,
) {
  const [left, right] = sides;
  const isOrder = /^[<>]/u.test(condition.test);
  const isRight =
    left !== null &&
    (right === null ||
      (isField(condition.right) &&
        (!isField(condition.left) || (isOrder && typeof left === 'number'))));
  const [slot, other] = isRight
    ? [condition.right, condition.left]
    : [condition.left, condition.right];
  const [value, rival] = isRight ? [right, left] : sides;
  const fault =
    value === null
      ? 'has no value to compare'
      : `${isField(slot) ? `is ${shortText(value)}, which ` : ''}cannot be compared with ${shortText(rival)}${advice}`;
  const error = valueError(slot, value, fault);
  // A typed limit that has no order is the author's fault, and so is start day beside a time.
  const isRivalSound =
    !isOrder ||
    ((orderedOf(rival) ?? numberOf(rival)) !== undefined &&
      (typeof rival === 'number' || !('$run' in Object(other) && orderedOf(value))));
  const isSure =
    value === null || (!isField(other) && isRivalSound) || (isOrder && typeof rival === 'number');
  return isSure ? blamed(error, slot, scope) : error;
}

const isField = (slot: unknown): boolean =>
  ['$field', '$error', '$item'].some((name) => name in Object(slot));

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === '' ||
  (typeof value === 'object' && Object.keys(value ?? {}).length === 0);

function areEqual(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return idAsString(one) === idAsString(other);
  const [rows, others] = [Object.entries(one), new Map(Object.entries(other))];
  return (
    Array.isArray(one) === Array.isArray(other) &&
    rows.length === others.size &&
    rows.every(([name, value]) => areEqual(value, others.get(name)))
  );
}
