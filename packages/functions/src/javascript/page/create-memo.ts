/**
 * Remembers results by source text, because a search plays the same sources thousands of times.
 */
const ENTRIES_MAX = 1_000;

export function createMemo<Value extends object>(): (key: string, compute: () => Value) => Value {
  const values = new Map<string, Value>();
  return (key, compute) => {
    if (values.size > ENTRIES_MAX) values.clear();
    const value = values.get(key) ?? compute();
    values.set(key, value);
    return value;
  };
}
