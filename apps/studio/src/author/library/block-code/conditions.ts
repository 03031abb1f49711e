/** The conditions of *If*, and of the filter of *For each*. */
import type { Condition, Conditions } from '../../../base/document/forms.ts';
import { fill, valueError } from './fill.ts';
import { numberOf, shortText } from './read-as.ts';
import type { Scope } from './scope.ts';

// They are tested in order, and only until one decides.
export async function holdAll({ match, conditions }: Conditions, scope: Scope): Promise<boolean> {
  const deciding = match === 'any' && conditions.length > 0;
  for (const condition of conditions)
    if (holds(condition, ...(await sidesOf(condition, scope))) === deciding) return deciding;
  return !deciding;
}

export async function sidesOf(
  { left, test, right }: Condition,
  scope: Scope,
): Promise<[unknown, unknown]> {
  const marked: object = Object(left);
  const mayMiss =
    test.endsWith('empty') && ['$field', '$error', '$item'].some((name) => name in marked);
  const lenient = mayMiss ? Object.assign({ else: null }, left, { as: undefined }) : left;
  return [await fill(lenient, scope), await fill(right, scope)];
}

// Comparing nothing, or values of two types, fails. So No always means no.
export function holds(condition: Condition, left: unknown, right: unknown): boolean {
  const { test } = condition;
  if (test.endsWith('empty')) return isEmpty(left) === (test === 'is empty');
  if (left === undefined || left === null)
    throw valueError(condition.left, left, 'has no value to compare');
  if (right === undefined || right === null)
    throw valueError(condition.right, right, 'has no value to compare');
  const refuse = (advice = ''): never => {
    const fault = `is ${shortText(left)}, which cannot be compared with ${shortText(right)}${advice}`;
    throw valueError(condition.left, left, fault);
  };
  if (test === 'contains') {
    if (!Array.isArray(left))
      return typeof left === 'string' && typeof right === 'string'
        ? left.includes(right)
        : refuse();
    if (left.length > 0 && left.every((one) => typeof one !== typeof right)) refuse();
    return left.some((one) => areEqual(one, right));
  }
  const areNumbers = numberOf(left) !== undefined && numberOf(right) !== undefined;
  const advice = areNumbers ? '. Read a text as a number, or compare it with a text in quotes' : '';
  if (typeof left !== typeof right) refuse(advice);
  if (test.startsWith('is')) return areEqual(left, right) === (test === 'is');
  // As texts, "9" would be above "10".
  if (typeof left === 'string' ? areNumbers : typeof left !== 'number')
    refuse(areNumbers ? '. Read both as numbers' : '');
  if (test === '>' || test === '<=') return left > right === (test === '>');
  return left < right === (test === '<');
}

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === '' ||
  (typeof value === 'object' && Object.keys(value ?? {}).length === 0);

function areEqual(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return one === other;
  const [rows, others] = [Object.entries(one), new Map(Object.entries(other))];
  return (
    Array.isArray(one) === Array.isArray(other) &&
    rows.length === others.size &&
    rows.every(([name, value]) => areEqual(value, others.get(name)))
  );
}
