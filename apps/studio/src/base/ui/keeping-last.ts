/** Shares one result of a pure function among all the components that ask for it. */

/** Makes a function that computes only when an argument is not the one of its last call. */
export function keepingLast<Values extends readonly unknown[], Result>(
  compute: (...values: Values) => Result,
): (...values: Values) => Result {
  let last: { readonly values: Values; readonly result: Result } | undefined;
  return (...values) => {
    if (last?.values.length !== values.length || last.values.some((one, at) => one !== values[at]))
      last = { values, result: compute(...values) };
    return last.result;
  };
}
