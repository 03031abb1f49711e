/** The block *Add to a number*. */

// A missing number counts as 0.
export default (number: unknown, amount: unknown): number => {
  const given = JSON.stringify([number, amount]);
  const sum = Number(number ?? 0) + Number(amount);
  if (Number.isNaN(sum)) throw new TypeError(`Not two numbers: ${given}`);
  if (isLongId(number) || isLongId(amount))
    throw new RangeError(`Too many digits to add without rounding: ${given}`);
  return sum;
};

const isLongId = (value: unknown): boolean =>
  typeof value === 'string' && /^-?\d+$/u.test(value) && !Number.isSafeInteger(Number(value));
