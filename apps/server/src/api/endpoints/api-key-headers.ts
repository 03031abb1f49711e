import type { IncomingHttpHeaders } from 'node:http';
import { bearerOf } from '../../access/sign-ins.ts';

/** The texts in `Authorization: Bearer` and `X-Api-Key`. */
export const apiKeySecretsIn = (headers: IncomingHttpHeaders): readonly string[] =>
  [bearerOf(headers), headers['x-api-key']].flatMap((secret) =>
    typeof secret === 'string' ? secret.trim() : [],
  );
