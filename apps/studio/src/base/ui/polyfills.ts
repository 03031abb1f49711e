/**
 * Adds the built-ins that lessons use and Safari 16 lacks; many phones get no newer one. They are written
 * here because every phone loads them twice, with the page and with its worker. Import this module first.
 */
type Items = Iterable<unknown>;
type Visit<Result = unknown> = (item: unknown, index: number) => Result;

function addMissing(owner: object, methods: object): void {
  for (const [name, value] of Object.entries(methods)) {
    if (!(name in owner))
      Object.defineProperty(owner, name, { value, writable: true, configurable: true });
  }
}

const iteratorPrototype: object = Object.getPrototypeOf(Object.getPrototypeOf([].values()));

function* flatMap(items: Items, expand: Visit<Items>): Generator {
  let index = 0;
  for (const item of items) yield* expand(item, index++);
}

function some(items: Items, test: Visit): boolean {
  let index = 0;
  for (const item of items) if (test(item, index++)) return true;
  return false;
}

const filter = (items: Items, test: Visit): Generator =>
  flatMap(items, (item, index) => (test(item, index) ? [item] : []));

const helpers = {
  flatMap,
  filter,
  some,
  map: (items: Items, change: Visit) => flatMap(items, (item, index) => [change(item, index)]),
  drop: (items: Items, count: number) => filter(items, (_item, index) => index >= count),
  *take(items: Items, count: number) {
    let left = count;
    if (left < 1) return;
    for (const item of items) {
      yield item;
      if (--left < 1) return;
    }
  },
  every: (items: Items, test: Visit) => !some(items, (item, index) => !test(item, index)),
  find: (items: Items, test: Visit): unknown => filter(items, test).next().value,
  forEach: (items: Items, visit: Visit) => [...items].forEach((item, index) => visit(item, index)),
  reduce: (items: Items, ...rest: unknown[]): unknown => Reflect.apply([].reduce, [...items], rest),
  toArray: (items: Items) => [...items],
};

type Values = ReadonlySet<unknown>;
const setHelpers = {
  union: (own: Values, other: Values) => new Set([...own, ...other.keys()]),
  intersection: (own: Values, other: Values) => new Set(filter(own, (item) => other.has(item))),
  difference: (own: Values, other: Values) => new Set(filter(own, (item) => !other.has(item))),
  isSubsetOf: (own: Values, other: Values) => !some(own, (item) => !other.has(item)),
  isDisjointFrom: (own: Values, other: Values) => !some(own, (item) => other.has(item)),
};

/** Turns functions into methods, whose `this` is the first argument. */
const asMethods = (functions: Record<string, (...all: never[]) => unknown>): object =>
  Object.fromEntries(
    Object.entries(functions).map(([name, call]) => [
      name,
      function (this: never, ...rest: never[]) {
        return call(this, ...rest);
      },
    ]),
  );

addMissing(iteratorPrototype, asMethods(helpers));
addMissing(Set.prototype, asMethods(setHelpers));
addMissing(String.prototype, asMethods({ isWellFormed: (text: string) => !/\p{Cs}/u.test(text) }));
addMissing(Map, {
  groupBy(items: Items, keyOf: Visit) {
    const groups = new Map<unknown, unknown[]>();
    for (const [index, item] of [...items].entries()) {
      const key = keyOf(item, index);
      const group = groups.get(key) ?? [];
      group.push(item);
      groups.set(key, group);
    }
    return groups;
  },
});
addMissing(Promise, {
  withResolvers() {
    let settlers = {};
    const promise = new Promise((resolve, reject) => {
      settlers = { resolve, reject };
    });
    return { promise, ...settlers };
  },
});
