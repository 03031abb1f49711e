/**
 * `/api/v1/outbound-hosts` and `/api/v1/secrets`: where functions may send requests, and with what.
 */
import {
  deleteSecretRoute,
  getOutboundHostsRoute,
  getSecretRoute,
  listSecretsRoute,
  putOutboundHostsRoute,
  putSecretRoute,
} from '@stormglass/contract';
import { invalidName, shown } from '@stormglass/control';
import { NAME_PATTERN } from '@stormglass/core';
import { canBeFound, normalEntry, secretNotFound } from '@stormglass/outbound';
import {
  answerResult,
  type HttpAnswer,
  json,
  NO_CONTENT,
  refuse,
  refuseFailure,
} from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { conflictAnswer, existenceConflict, existenceHeaders } from '../../http/preconditions.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Outbound hosts and secrets';
const A_HOST =
  'expected a host such as api.pay.example, *.chat.example or 127.0.0.1:8080, without scheme and path';

const refuseField = (field: string, message: string): HttpAnswer =>
  refuse(
    problemFor('invalid-request', `${field}: ${message}. Correct it and send the request again.`, {
      errors: [{ field: `/${field}`, message }],
    }),
  );

/** @param isQuoted whether the refusal may repeat the entry, which beside a secret may be its value */
function withHosts(
  given: readonly string[],
  { isQuoted }: { readonly isQuoted: boolean },
  then: (hosts: readonly string[]) => Promise<HttpAnswer>,
): HttpAnswer | Promise<HttpAnswer> {
  const hosts = given.map(normalEntry);
  const wrong = hosts.indexOf(undefined);
  if (wrong === -1) return then([...new Set(hosts)].filter((host) => host !== undefined));
  return refuseField(`hosts/${wrong}`, isQuoted ? `${A_HOST}, got ${shown(given[wrong])}` : A_HOST);
}

const listOf = (list: ServerContext['outboundHosts']) => ({
  hosts: list.all(),
  harmless: list.harmless(),
});

export const outboundHostRoutes = ({ outboundHosts }: ServerContext): readonly Endpoint[] => [
  endpoint({
    ...getOutboundHostsRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'List the hosts that functions may call',
    description: 'Every space but `main` may also call the hosts of `class`.',
    answers: { 200: { description: "The space's own hosts." } },
    problems: [],
    handle: () => json(200, listOf(outboundHosts)),
  }),
  bodyEndpoint({
    ...putOutboundHostsRoute,
    needs: 'owner',
    action: 'Changing the outbound hosts',
    tag,
    summary: 'Replace the hosts that functions may call',
    description:
      'A loopback, private or link-local address is allowed only if it is listed explicitly.',
    answers: { 200: { description: 'The list, with its hosts normalized as in URLs.' } },
    problems: [],
    handle: (_input, body) =>
      withHosts(body.hosts, { isQuoted: true }, async (hosts) => {
        const harmless = body.harmless?.map((host) => normalEntry(host) ?? host);
        const stray = harmless?.findIndex((host) => !hosts.includes(host)) ?? -1;
        if (stray !== -1)
          return refuseField(
            `harmless/${stray}`,
            `expected one of "hosts", got ${shown(body.harmless?.[stray])}`,
          );
        return answerResult(await outboundHosts.replace(hosts, harmless), () =>
          json(200, listOf(outboundHosts)),
        );
      }),
  }),
];

const putSecret = ({ secrets }: ServerContext): Endpoint =>
  bodyEndpoint({
    ...putSecretRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Store or replace a secret',
    description:
      'The value is encrypted, and no operation returns it. With `readable`, functions get it.',
    hasSecretBody: true,
    headers: existenceHeaders,
    answers: {
      201: { description: 'New.' },
      200: { description: 'Replaced.' },
    },
    problems: ['invalid-name', 'version-conflict'],
    handle: (input, { value, hosts: given, readable = false }) => {
      const name = input.param('name');
      if (!NAME_PATTERN.test(name)) return refuseFailure(invalidName(name));
      if (value.trim() === '') return refuseField('value', 'expected more than white space');
      if (!value.isWellFormed()) return refuseField('value', 'has half of a surrogate pair');
      if (!canBeFound(value)) return refuseField('value', 'has too many backslashes in a row');
      return withHosts(given, { isQuoted: false }, async (hosts) => {
        const saved = await secrets.put(name, value, hosts, readable, (exists) =>
          existenceConflict(input, exists, `The secret ${name}`),
        );
        if (!saved.ok && saved.failure.type === 'version-conflict') {
          const current = secrets.get(name);
          return conflictAnswer(input, saved.failure, current && json(200, current));
        }
        return answerResult(saved, ({ isNew }) =>
          json(isNew ? 201 : 200, { name, hosts, ...(readable && { readable }) }),
        );
      });
    },
  });

export const secretRoutes = (context: ServerContext): readonly Endpoint[] => [
  putSecret(context),
  endpoint({
    ...listSecretsRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'List the secrets',
    answers: { 200: { description: 'By name, without their values.' } },
    problems: [],
    handle: () => json(200, { secrets: context.secrets.all() }),
  }),
  endpoint({
    ...getSecretRoute,
    tokenNeeds: 'read',
    tag,
    summary: "Get a secret's hosts",
    answers: { 200: { description: 'Without its value.' } },
    problems: ['secret-not-found'],
    handle: ({ param }) => {
      const secret = context.secrets.get(param('name'));
      return secret ? json(200, secret) : refuseFailure(secretNotFound(param('name')));
    },
  }),
  endpoint({
    ...deleteSecretRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Delete a secret',
    answers: { 204: { description: 'No machine uses the secret any more.' } },
    problems: ['secret-not-found'],
    handle: async ({ param }) =>
      answerResult(await context.secrets.delete(param('name')), () => NO_CONTENT),
  }),
];
