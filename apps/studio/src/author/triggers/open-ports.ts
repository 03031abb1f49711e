/** Where the open ports of a trigger's target get their values, and a call that gives them all. Pure. */
import type { FunctionSummary, TriggerDetail } from '@stormglass/contract';
import { type DagEdge, type DagNode, type DagOf, openPorts, signaturesOf } from '@stormglass/core';
import { quoted } from '../../base/run/form/curl-line.ts';
import { typedText } from '../../base/run/form/invocation-form.ts';
import { FORM_PORT, offeredPorts } from '../../base/document/forms.ts';
import { checksRequest } from '../../base/document/request-needs.ts';

export interface Graph {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
}

export interface OpenPort {
  readonly node: string;
  readonly name: string;
  /** The port's place among the ports of its node. */
  readonly row: number;
  readonly isRequired: boolean;
  readonly isEvent: boolean;
  /** It has a value without a caller, so an endpoint may close it. */
  readonly hasValue?: true;
  /** That value comes from a DAG, and is not only a parameter's default. */
  readonly isSetByDag?: true;
}

/** `none`: a trigger without a caller has no value for the port, or an endpoint has closed it. */
export type PortSource =
  | 'fixed'
  | 'event'
  | 'request'
  | 'path'
  | 'caller'
  | 'time'
  | 'change'
  | 'failure'
  | 'none';

type Signature = Pick<FunctionSummary, 'parameters' | 'optional'> &
  Partial<Pick<FunctionSummary, 'runsAs'>>;

/** A handler that was saved without `runsAs` shows only by its one parameter `event`, with a default. */
const takesEvent = (summary: Signature | undefined): boolean =>
  summary?.runsAs === undefined
    ? summary?.parameters.join() === 'event' && summary.optional.join() === 'event'
    : summary.runsAs !== 'ports';

/** Whether the node, or one inside its sub-DAG, sets the port's value or time. */
function isSetIn(node: DagNode, port: string, dagOf?: DagOf, seen = new Set<string>()): boolean {
  if (node.arguments?.[port] !== undefined || (node.wait !== undefined && port === 'until'))
    return true;
  if (node.dag === undefined || seen.has(node.dag)) return false;
  const { nodes = [], edges = [] } = dagOf?.(node.dag) ?? {};
  seen.add(node.dag);
  return nodes.some(
    (inner) =>
      edges.every(({ to, parameter }) => to !== inner.id || parameter !== port) &&
      isSetIn(inner, port, dagOf, seen),
  );
}

export function openPortsOf(
  graph: Graph,
  functionOf: (name: string) => Signature | undefined,
  dagOf?: DagOf,
): readonly OpenPort[] {
  const signatureOf = signaturesOf((name) => {
    const { parameters, optional = [] } = functionOf(name) ?? {};
    const ports = parameters?.map((parameter) => ({
      name: parameter,
      required: !optional.includes(parameter),
    }));
    return ports && { parameters: ports };
  }, dagOf);
  const nodes = new Map(
    graph.nodes.map((node) => {
      const declared = signatureOf(node)?.parameters.map(({ name }) => name) ?? [];
      return [node.id, { node, offered: offeredPorts(declared) }];
    }),
  );
  return openPorts(graph, signatureOf).flatMap(({ node: id, name, required }) => {
    const { node, offered = [] } = nodes.get(id) ?? {};
    const row = offered.indexOf(name);
    if (row === -1 || (name === FORM_PORT && checksRequest(node))) return [];
    const isEvent =
      row === 0 && node?.function !== undefined && takesEvent(functionOf(node.function));
    const hasOwn = node?.wait === undefined ? !required && !isEvent : name === 'until';
    const hasValue = hasOwn || node?.arguments?.[name] !== undefined;
    const isSetByDag = node !== undefined && isSetIn(node, name, dagOf);
    return {
      ...{ node: id, name, row, isRequired: required, isEvent },
      ...(hasValue && { hasValue }),
      ...(isSetByDag && { isSetByDag }),
    };
  });
}

type Sourced = Pick<TriggerDetail, 'dag' | 'arguments' | 'key' | 'failure' | 'open'> & {
  readonly http?: { readonly path: string } | undefined;
};

const hasMember = (value: unknown, name: string): boolean =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, name);

export function sourceOf(
  { node, name, isEvent, hasValue, isSetByDag }: OpenPort,
  trigger: Sourced,
): PortSource {
  const { dag, http, arguments: fixed } = trigger;
  if (hasMember(dag === undefined ? fixed : fixed?.[node], name)) return 'fixed';
  if (trigger.key !== undefined) return isEvent || name === 'change' ? 'change' : 'none';
  if (trigger.failure !== undefined) return isEvent || name === 'failure' ? 'failure' : 'none';
  if (http === undefined) return isEvent || name === 'scheduledAt' ? 'time' : 'none';
  if (isEvent) return 'event';
  if (name === 'request') return 'request';
  if (http.path.includes(`{${name}}`) || http.path.includes(`{${name}+}`)) return 'path';
  const { open = [] } = trigger;
  const isOpened =
    open === 'defaults' ? !isSetByDag : open === '*' || open.includes(`${node}.${name}`);
  const isOpen = dag === undefined || isOpened;
  return hasValue === true && !isOpen ? 'none' : 'caller';
}

/** The optional ports that none of these triggers fills. Without a trigger, a run by hand may fill any. */
export const closedIn = (ports: readonly OpenPort[], triggers: readonly Sourced[]): OpenPort[] =>
  ports.filter(
    (port) =>
      port.hasValue === true &&
      triggers.length > 0 &&
      triggers.every((trigger) => sourceOf(port, trigger) === 'none'),
  );

/** curl infers GET, and POST from a body. With `-X HEAD` it would wait for a body. */
const CURL_OPTIONS = new Map([
  ['GET', ''],
  ['POST', ''],
  ['HEAD', '-I '],
]);

/** A command for a POSIX shell, in which the name of each value in capitals stands for that value. */
export function curlLineOf(trigger: TriggerDetail, ports: readonly OpenPort[]): string {
  const { http, url = '' } = trigger;
  const names = ports
    .filter((port) => port.isRequired && sourceOf(port, trigger) === 'caller')
    .map(({ name }) => name);
  const values = Object.fromEntries(names.map((name) => [name, name.toUpperCase()]));
  const method = http?.method === 'ANY' ? 'POST' : (http?.method ?? 'GET');
  const hasBody = ['POST', 'PUT', 'PATCH'].includes(method);
  const query = hasBody
    ? ''
    : new URLSearchParams(
        Object.entries(values).map(([name, value]) => [name, typedText(value)]),
      ).toString();
  const address = url.replaceAll(/\{(?<name>[^}+]+)\+?\}/gu, (_all, name: string) =>
    name.toUpperCase(),
  );
  const option = CURL_OPTIONS.get(method) ?? `-X ${method} `;
  return [
    `curl ${option}${quoted(query === '' ? address : `${address}?${query}`)}`,
    ...(http?.auth === 'api-key' ? ['-H "authorization: Bearer $API_KEY"'] : []),
    ...(hasBody
      ? [`-H 'content-type: application/json' -d ${quoted(JSON.stringify(values))}`]
      : []),
  ].join(' \\\n  ');
}
