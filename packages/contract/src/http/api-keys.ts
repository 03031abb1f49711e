/**
 * Bodies of `/api/v1/api-keys` (docs/guides/triggers.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

const names = z.array(z.string().max(200)).max(1_000);

const apiKeyBody = z.strictObject({
  /** A label for people. Several API keys may have the same. */
  name: z.string().trim().max(100).optional(),
  /** The triggers whose HTTP endpoints the API key opens. */
  triggers: names.optional(),
  /** The functions that it may call through Lambda Invoke. */
  functions: names.optional(),
});
export type ApiKeyBody = z.input<typeof apiKeyBody>;

export const apiKeyDetail = z.object({
  /** Also the access key id for Lambda Invoke. */
  id: z.string(),
  name: z.string().optional(),
  /** Both lists have today's names, and leave out what has been deleted. */
  triggers: z.array(z.string()),
  functions: z.array(z.string()),
  /** Where the space's HTTP endpoints and Lambda Invoke are served. */
  url: z.string(),
  /** ISO 8601. */
  createdAt: z.string(),
});
export type ApiKeyDetail = z.infer<typeof apiKeyDetail>;

/** The only answer that has the secret. */
export const apiKeyCreated = apiKeyDetail.extend({ secret: z.string() });
export type ApiKeyCreated = z.infer<typeof apiKeyCreated>;

export const apiKeyList = z.object({ apiKeys: z.array(apiKeyDetail) });

export const listApiKeysRoute = route('GET', '/api-keys', apiKeyList);
export const createApiKeyRoute = route('POST', '/api-keys', apiKeyCreated, apiKeyBody);
export const deleteApiKeyRoute = route('DELETE', '/api-keys/{id}');
