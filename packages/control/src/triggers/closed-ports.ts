/**
 * Decides which ports of a DAG the caller of its endpoint may not fill
 * (docs/reference/endpoints.md#closed-ports).
 */
import {
  eventFunctionOf,
  hasDefault,
  isBlockPort,
  type OpenedPorts,
  parameterOf,
  type PlannedNode,
} from '@stormglass/core';
import type { OpenPorts, Port } from './open-ports.ts';

/** All can be true, because one value goes to all ports of the same name in a sub-DAG. */
interface Need {
  readonly hasValue: boolean;
  readonly lacksValue: boolean;
  /** The value comes from a DAG, and not only from a parameter's default. */
  readonly isSetByDag: boolean;
}

const needs = new WeakMap<PlannedNode, Map<string, Need>>();

function findNeed(planned: PlannedNode, port: string): Need {
  const { node, subDag } = planned;
  if (hasDefault(node, port)) return { hasValue: true, lacksValue: false, isSetByDag: true };
  if (subDag !== undefined) {
    const inner = subDag.ports.flatMap((innerPort) => {
      const innerNode = innerPort.name === port ? subDag.plan.get(innerPort.node) : undefined;
      return innerNode === undefined ? [] : needOf(innerNode, port);
    });
    return {
      hasValue: inner.some(({ hasValue }) => hasValue),
      lacksValue: inner.some(({ lacksValue }) => lacksValue),
      isSetByDag: inner.some(({ isSetByDag }) => isSetByDag),
    };
  }
  if (node.wait !== undefined)
    return { hasValue: port === 'until', lacksValue: false, isSetByDag: port === 'until' };
  // A handler's event is the request, so it always comes from the caller, even if the parameter is optional.
  const lacksValue =
    parameterOf(planned, port)?.required === true || eventFunctionOf(planned, port) !== undefined;
  // A stored block with a port for each value may send a secret, so its empty headers are no input either.
  const isSetByDag = !lacksValue && isBlockPort(planned, 'templates');
  return { hasValue: !lacksValue, lacksValue, isSetByDag };
}

/** Cached, because many nodes may run the same sub-DAG and every request needs this. */
function needOf(planned: PlannedNode, port: string): Need {
  const known = needs.get(planned) ?? new Map<string, Need>();
  const need = known.get(port) ?? findNeed(planned, port);
  needs.set(planned, known.set(port, need));
  return need;
}

/** The port's name in the form that `open` uses. */
export const nameOfPort = ({ node, name }: Pick<Port, 'node' | 'name'>): string =>
  `${node}.${name}`;

/** Whether the endpoint itself gives the port its value: the whole request, or a parameter of the path. */
const isOfEndpoint = ({ name }: Port, path: string): boolean =>
  name === 'request' || path.includes(`{${name}}`) || path.includes(`{${name}+}`);

/**
 * Whether a sub-DAG needs this value for one node, while it would also override a closed port of another
 * node.
 */
export const isAmbiguous = ({ isClosed, planned, name }: Port): boolean =>
  isClosed === true && needOf(planned, name).lacksValue;

function isOpened(port: Port, opened: OpenedPorts): boolean {
  if (opened === 'defaults') return !needOf(port.planned, port.name).isSetByDag;
  return opened === '*' || opened.includes(nameOfPort(port));
}

/** @param path the endpoint's path */
export function withClosedPorts(all: OpenPorts, path: string, opened: OpenedPorts = []): OpenPorts {
  if (all.target.kind !== 'dag') return all;
  const isClosed = (port: Port): boolean =>
    port.fixed === undefined &&
    (isBlockPort(port.planned, port.name) ||
      (needOf(port.planned, port.name).hasValue &&
        !isOfEndpoint(port, path) &&
        !isOpened(port, opened)));
  return {
    ...all,
    ports: all.ports.map((port) => (isClosed(port) ? { ...port, isClosed: true } : port)),
  };
}

/** The warnings for a request that has fields which only closed ports would take. */
export function warningsOfIgnored(
  ports: readonly Port[],
  isSent: (name: string) => boolean,
): string[] {
  const isTaken = (name: string): boolean =>
    ports.some((port) => port.name === name && port.isClosed !== true && port.fixed === undefined);
  return (
    ports
      .filter(({ name, isClosed }) => isClosed === true && isSent(name) && !isTaken(name))
      // Blocks read a request's fields from the start, whatever their names.
      .filter(({ planned, name }) => !isBlockPort(planned, name))
      .map(
        (port) =>
          `The request's field ${port.name} is ignored, since the port ${nameOfPort(port)} is closed. ` +
          `If callers may choose its value, add "open": ["${nameOfPort(port)}"] to the trigger.`,
      )
  );
}
