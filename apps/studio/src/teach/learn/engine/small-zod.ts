/**
 * Takes Zod's place in the engine's worker, where it would cost each phone 13 kB. The engine parses only what
 * it has written itself, so these schemas accept and return what Zod's do, but explain no refusal.
 */
const INVALID = Symbol('invalid');

/** Returns the parsed value or `INVALID`. */
type Read = (value: unknown) => unknown;
type Shape = Readonly<Record<string, Schema>>;

class Schema {
  readonly read: Read;
  readonly shape: Shape;

  constructor(read: Read, shape: Shape = {}) {
    this.read = read;
    this.shape = shape;
  }

  safeParse(value: unknown): { readonly success: boolean; readonly data?: unknown } {
    const data = this.read(value);
    return data === INVALID ? { success: false } : { success: true, data };
  }

  parse(value: unknown): unknown {
    const data = this.read(value);
    if (data === INVALID)
      throw new TypeError('The engine cannot read a value that it has written.');
    return data;
  }

  optional(): Schema {
    return union([literal(undefined), this]);
  }

  nullable(): Schema {
    return union([literal(null), this]);
  }

  readonly(): Schema {
    return this.transform((data) => Object.freeze(data));
  }

  transform(change: Read): Schema {
    return new Schema((value) => {
      const data = this.read(value);
      return data === INVALID ? data : change(data);
    });
  }

  partial(mask: Readonly<Record<string, true>>): Schema {
    const fields = Object.entries(this.shape);
    return object(
      Object.fromEntries(
        fields.map(([name, field]) => [name, mask[name] ? field.optional() : field]),
      ),
    );
  }
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const allValid = (items: unknown[]): unknown => (items.includes(INVALID) ? INVALID : items);

export const custom = (accepts: (value: unknown) => boolean = () => true): Schema =>
  new Schema((value) => (accepts(value) ? value : INVALID));

export const unknown = (): Schema => custom();
export const string = (): Schema => custom((value) => typeof value === 'string');
export const number = (): Schema => custom(Number.isFinite);
export const boolean = (): Schema => custom((value) => typeof value === 'boolean');

const oneOf = (values: readonly unknown[]): Schema => custom((value) => values.includes(value));
export { oneOf as enum };

export const literal = (values: unknown): Schema => oneOf([values].flat());

export const array = (item: Schema): Schema =>
  new Schema((value) => (Array.isArray(value) ? allValid(value.map(item.read)) : INVALID));

export const tuple = (items: readonly Schema[]): Schema =>
  new Schema((value) =>
    Array.isArray(value) && value.length === items.length
      ? allValid(items.map((item, index) => item.read(value[index])))
      : INVALID,
  );

export const set = (item: Schema): Schema =>
  new Schema((value) => {
    const items = value instanceof Set ? array(item).read([...value]) : INVALID;
    return Array.isArray(items) ? new Set(items) : INVALID;
  });

export const map = (key: Schema, item: Schema): Schema =>
  new Schema((value) => {
    const entries = value instanceof Map ? array(tuple([key, item])).read([...value]) : INVALID;
    return Array.isArray(entries) ? new Map(entries) : INVALID;
  });

export const record = (key: Schema, item: Schema): Schema =>
  new Schema((value) => {
    if (!isObject(value) || value instanceof Map || value instanceof Set) return INVALID;
    const own = Object.entries(value).filter(([name]) => name !== '__proto__');
    const entries = array(tuple([key, item])).read(own);
    return Array.isArray(entries) ? Object.fromEntries(entries) : INVALID;
  });

export const object = (shape: Shape): Schema =>
  new Schema((value) => {
    if (!isObject(value)) return INVALID;
    const data: Record<string, unknown> = {};
    for (const [name, field] of Object.entries(shape)) {
      const read = field.read(value[name]);
      if (read === INVALID) return read;
      if (name in value) data[name] = read;
    }
    return data;
  }, shape);

export const union = (options: readonly Schema[]): Schema =>
  new Schema((value) => {
    for (const option of options) {
      const data = option.read(value);
      if (data !== INVALID) return data;
    }
    return INVALID;
  });

export const discriminatedUnion = (_field: string, options: readonly Schema[]): Schema =>
  union(options);
