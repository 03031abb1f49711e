/** The part of `cloud` that the blocks use. */
export interface Cloud {
  readonly get: (key: unknown) => Promise<unknown>;
  readonly put: (key: unknown, value: unknown) => Promise<void>;
  readonly secret: (name: string) => string;
  readonly invocation: { readonly key: string };
}
