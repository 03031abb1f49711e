/**
 * Sets an own property whatever its name, for hot paths: `Object.fromEntries` takes several times as long,
 * and a plain assignment to `__proto__` would set the prototype.
 */
export function setOwn<Value>(record: Record<string, Value>, name: string, value: Value): void {
  if (name === '__proto__') {
    Object.defineProperty(record, name, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
  } else record[name] = value;
}
