/**
 * The bridge's ways to answer the caller of an endpoint before the call's end.
 */
interface Caller {
  /** Sends a body that is a stream and leaves it empty, if the endpoint streams. */
  readonly stream: (response: Response) => Promise<void> | undefined;
  /** Makes the request's signal abort with `cloud.signal`. */
  readonly follow?: (request: Request) => void;
  /** Commits the writes so far and sends this result, if that is possible. */
  readonly respond: (result: unknown) => Promise<boolean>;
}

export const theCaller = (): Caller | undefined =>
  Reflect.get(Response, Symbol.for('stormglass.caller'));
