/**
 * The steps of tests and benches against the API, through `@stormglass/client`. A step that the server
 * refuses throws a `ProblemError`, so a broken set-up fails where it happens.
 */
import * as sdk from '@stormglass/client';

export type InvokeOptions = Omit<sdk.DagInvocationBody, 'arguments' | 'references'>;
export type FunctionOptions = Omit<sdk.FunctionBody, 'source'>;
type DagArguments = sdk.DagInvocationBody['arguments'];
type FunctionArguments = sdk.FunctionInvocationBody['arguments'];

export class ApiSteps {
  readonly client: sdk.Client;

  constructor(client: sdk.Client) {
    this.client = client;
  }

  installExample(id: string) {
    return sdk.unwrap(sdk.installExample(this.client, id));
  }

  putFunction(name: string, source: string, options?: FunctionOptions) {
    return sdk.unwrap(sdk.putFunction(this.client, name, { source, ...options }));
  }

  putDag(name: string, dag: sdk.DagBody) {
    return sdk.unwrap(sdk.putDag(this.client, name, dag));
  }

  invokeDag(name: string, args?: DagArguments, options?: InvokeOptions) {
    return sdk.unwrap(
      sdk.invokeDag(sdk.readingReferences(this.client), name, { arguments: args, ...options }),
    );
  }

  invokeFunction(name: string, args?: FunctionArguments, options?: InvokeOptions) {
    return sdk.unwrap(
      sdk.invokeFunction(sdk.readingReferences(this.client), name, { arguments: args, ...options }),
    );
  }

  /** Resolves to the invocation's id without waiting for its end. */
  async startDag(name: string, args?: DagArguments, options?: InvokeOptions) {
    const body = { arguments: args, ...options };
    return (await sdk.unwrap(sdk.startDag(sdk.readingReferences(this.client), name, body)))
      .invocation;
  }

  async startFunction(name: string, args?: FunctionArguments, options?: InvokeOptions) {
    const body = { arguments: args, ...options };
    return (await sdk.unwrap(sdk.startFunction(sdk.readingReferences(this.client), name, body)))
      .invocation;
  }

  /** The invocation's status when it has ended, or after `waitMs`. */
  awaitInvocation(id: string, waitMs = 60_000) {
    return sdk.unwrap(sdk.getInvocation(this.client, id, { wait: waitMs }));
  }

  putKey(key: string, value: unknown) {
    return sdk.unwrap(sdk.putKey(this.client, key, value));
  }

  key(key: string) {
    return sdk.unwrap(sdk.getKey(this.client, key));
  }

  /** Resolves to `undefined` if the key is absent. */
  findKey(key: string) {
    return sdk.unwrap(sdk.getKey(this.client, key).then(sdk.orAbsent));
  }

  cluster() {
    return sdk.unwrap(sdk.getCluster(this.client));
  }
}
