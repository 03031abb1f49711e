/**
 * Corrects `toBase64` and `toHex`, which in V8 13.6 read a view from the start of its buffer.
 */
for (const name of ['toBase64', 'toHex']) {
  const write = Reflect.get(Uint8Array.prototype, name) as (
    ...values: readonly unknown[]
  ) => string;
  Reflect.set(
    Uint8Array.prototype,
    name,
    function (this: Uint8Array, ...values: readonly unknown[]) {
      return write.apply(this.byteOffset > 0 ? new Uint8Array(this) : this, [...values]);
    },
  );
}
