/**
 * A function's `env`. A build puts these exports in place of the names that Deno, Netlify and Bun have for it.
 */
const variables: Record<string, string | undefined> = Reflect.get(globalThis, 'process')?.env ?? {};

/** `Bun.env`, and the `env` of a Worker. */
export const asObject = variables;

/** @public `Deno.env` and `Netlify.env`. */
export const asMap = {
  get: (name: string) => (Object.hasOwn(variables, name) ? variables[name] : undefined),
  has: (name: string) => Object.hasOwn(variables, name),
  set: (name: string, value: string): void => void Reflect.set(variables, name, value),
  delete: (name: string): void => void Reflect.deleteProperty(variables, name),
  toObject: () => ({ ...variables }),
};
