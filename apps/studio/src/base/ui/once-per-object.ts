/** Keeps the result of a pure function for as long as its argument lives. */

/** The argument must be immutable. */
export function oncePerObject<Value extends object, Result extends object | string>(
  compute: (value: Value) => Result,
): (value: Value) => Result {
  const results = new WeakMap<Value, Result>();
  return (value) => {
    let result = results.get(value);
    if (result === undefined) results.set(value, (result = compute(value)));
    return result;
  };
}
