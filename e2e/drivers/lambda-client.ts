/**
 * The AWS SDK's Lambda client for an API key.
 */
import {
  InvokeCommand,
  type InvokeCommandInput,
  LambdaClient,
  type LambdaClientConfig,
  LambdaServiceException,
} from '@aws-sdk/client-lambda';
import type { ApiKeyCreated } from '@stormglass/client';

type Key = Pick<ApiKeyCreated, 'id' | 'secret' | 'url'>;

export const lambdaClientOf = ({ id, secret, url }: Key, config?: LambdaClientConfig) =>
  new LambdaClient({
    endpoint: url,
    region: 'eu-west-1',
    credentials: { accessKeyId: id, secretAccessKey: secret },
    // Whatever the machine's own AWS settings say: another mode would ask for instance metadata.
    defaultsMode: 'standard',
    maxAttempts: 1,
    ...config,
  });

interface Invoked {
  /** The request id, and the decoded tail of the log; empty where there is none. */
  readonly id: string;
  readonly log: string;
  readonly result?: unknown;
  readonly error?: string;
}

/** The SDK's answer with the payload parsed, or the status and name of the error that it throws. */
export async function invoke(
  client: LambdaClient,
  FunctionName: string,
  input?: Partial<InvokeCommandInput>,
): Promise<Invoked> {
  try {
    const answer = await client.send(new InvokeCommand({ FunctionName, ...input }));
    const text = answer.Payload?.transformToString() ?? '';
    const result: unknown = text === '' ? undefined : JSON.parse(text);
    const log = Buffer.from(answer.LogResult ?? '', 'base64').toString();
    return { ...answer, result, log, id: answer.$metadata.requestId ?? '' };
  } catch (error) {
    if (!(error instanceof LambdaServiceException)) throw error;
    const { name, $metadata } = error;
    return { error: `${$metadata.httpStatusCode} ${name}`, log: '', id: '' };
  }
}
