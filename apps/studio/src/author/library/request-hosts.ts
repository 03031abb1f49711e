/** The host that a request's block calls, and the offer to list it among the outbound hosts. */
import { getOutboundHosts, putOutboundHosts } from '@stormglass/client';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { type FormValue, shapeOf } from '../../base/document/form-values.ts';

/** As a list of hosts has it, such as `api.pay.example` or `127.0.0.1:8080`. `undefined` without one. */
export function hostOf(url: FormValue): string | undefined {
  const shape = shapeOf(url);
  const [first] = shape.kind === 'text' ? shape.parts : [url];
  const parsed = typeof first === 'string' && /^https?:\/\//iu.test(first) && URL.parse(first);
  return parsed ? parsed.host.replace(/:(?:80|443)$/u, '') : undefined;
}

export const coversHost = (entries: readonly string[], host: string): boolean =>
  entries
    .map((entry) => entry.replace(/:(?:80|443)$/u, ''))
    .some((entry) => (entry.startsWith('*.') ? host.endsWith(entry.slice(1)) : entry === host));

/** `undefined` until they have loaded, and for whoever may not read them. */
export function useOutboundHosts(): readonly string[] | undefined {
  const backend = useBackend();
  return useRequest(['hosts of blocks'], () => getOutboundHosts(backend)).value;
}

/** A name of this machine is reached only if its address is listed too. */
export const entriesFor = (host: string): readonly string[] => [
  ...new Set([host, host.replace(/^localhost(?=:|$)/u, '127.0.0.1')]),
];

/** Resolves to the reason for a refusal, if any. */
export async function allowHost(backend: Backend, host: string): Promise<string | undefined> {
  const listed = await getOutboundHosts(backend);
  const response = listed.ok
    ? await putOutboundHosts(backend, [...new Set([...listed.value, ...entriesFor(host)])])
    : listed;
  await reloadQueries(backend);
  return response.ok ? undefined : response.problem.detail;
}
