// `Cloud` is declared by the stormglass.d.ts that `stormglass init` writes.

export interface TestCloudOptions {
  /** The values that the keys have at first. */
  keys?: Record<string, Cloud.Value>;
  /** The values of secrets, for `cloud.secret` and `cloud.hmac`. */
  secrets?: Record<string, string>;
  /** The functions of `cloud.invoke`. Each gets its values by name, and a `cloud` over the same keys. */
  functions?: Record<string, (values: any, cloud: Cloud) => unknown>;
  /** Takes each `cloud.start`, except those of an invoked function that throws. None is run. */
  started?: { id: string; name: string; values: Record<string, any>; at?: string }[];
  /** Take each `cloud.resume`, and the id of each `cloud.cancel`, in the same way. */
  resumed?: { id: string; node: string; value: any }[];
  cancelled?: string[];
  /** Takes the lines of `cloud.log`, which otherwise go to standard error. */
  log?: (level: string, text: string) => void;
}

/** A `cloud` with keys of its own, in memory. It checks arguments and joins lattices as a server does. */
export function testCloud(options?: TestCloudOptions): Cloud;
