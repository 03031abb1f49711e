/**
 * The settings that the AWS SDK reads from the environment in Node, and not in its build for browsers.
 */
import { standIn as process } from './process.ts';

const variable = (name: string): string | undefined => Reflect.get(process.env, name) || undefined;

function credentialsOf(): Promise<object> {
  const accessKeyId = variable('AWS_ACCESS_KEY_ID');
  const secretAccessKey = variable('AWS_SECRET_ACCESS_KEY');
  if (accessKeyId !== undefined && secretAccessKey !== undefined)
    return Promise.resolve({
      accessKeyId,
      secretAccessKey,
      sessionToken: variable('AWS_SESSION_TOKEN'),
    });
  const advice =
    'Give the client `credentials`, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in `env`.';
  return Promise.reject(new Error(`Credential is missing. ${advice}`));
}

/** @public The build of an artifact requires this by its path. */
export const standIn = (config: Readonly<Record<string, unknown>> = {}): object => ({
  ...config,
  region: config['region'] ?? variable('AWS_REGION') ?? variable('AWS_DEFAULT_REGION'),
  endpoint: config['endpoint'] ?? variable('AWS_ENDPOINT_URL'),
  credentialDefaultProvider: config['credentialDefaultProvider'] ?? (() => credentialsOf),
});
