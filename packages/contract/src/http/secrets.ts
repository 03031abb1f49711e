/**
 * Bodies of `/api/v1/outbound-hosts` and `/api/v1/secrets` (docs/guides/fetch.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

const HOSTS_MAX = 1_000;
const VALUE_LENGTH_MAX = 8_192;

const hosts = z
  .array(z.string().max(300))
  .max(HOSTS_MAX)
  .describe(
    'Such as `api.pay.example`, `*.chat.example`, `127.0.0.1:8080`. Without a port: 80 and 443.',
  );

const outboundHostsBody = z.strictObject({
  hosts,
  harmless: hosts
    .optional()
    .describe(
      'The entries of `hosts` where a request changes nothing that matters. If omitted, the ' +
        'current list is kept.',
    ),
});
const outboundHostList = z.object({
  hosts: z.array(z.string()),
  harmless: z.array(z.string()).optional(),
});
export type OutboundHostList = z.infer<typeof outboundHostList>;

const secretBody = z.strictObject({
  value: z.string().min(1).max(VALUE_LENGTH_MAX),
  /** The hosts that may get the value. A secret that is only for `cloud.hmac` has none. */
  hosts,
  /** Functions get the value itself in place of a placeholder. By default false. */
  readable: z.boolean().optional(),
});
export type SecretBody = z.input<typeof secretBody>;

/** No answer has the value. */
const secretDetail = z.object({
  name: z.string(),
  hosts: z.array(z.string()),
  /** Present only if true. */
  readable: z.boolean().optional(),
});
export type SecretDetail = z.infer<typeof secretDetail>;

const secretList = z.object({ secrets: z.array(secretDetail) });

export const getOutboundHostsRoute = route('GET', '/outbound-hosts', outboundHostList);
export const putOutboundHostsRoute = route(
  'PUT',
  '/outbound-hosts',
  outboundHostList,
  outboundHostsBody,
);
export const listSecretsRoute = route('GET', '/secrets', secretList);
export const getSecretRoute = route('GET', '/secrets/{name}', secretDetail);
export const putSecretRoute = route('PUT', '/secrets/{name}', secretDetail, secretBody);
export const deleteSecretRoute = route('DELETE', '/secrets/{name}');
