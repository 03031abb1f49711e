/**
 * The endpoints' ports of a cluster. The controller knows whether any space needs them, and has every machine
 * open its own.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { ARE_ENDPOINTS_NEEDED, type Machines, OPEN_ENDPOINTS } from '@stormglass/control';
import { fail, type Result } from '@stormglass/core';
import type { EndpointsAccess } from '../../spaces/endpoints-access.ts';
import type { EndpointsPort } from './endpoints-port.ts';

/** How often the controller looks for machines whose port it does not know to be open. */
const LOOK_MS = 500;

/**
 * Opens this machine's port whenever the controller says so, until the returned function is called. Resolves
 * when a port that is needed already is open, so that the machine is not ready before.
 */
export async function followController(
  machines: Machines,
  port: EndpointsPort,
  apiPort: number,
): Promise<() => void> {
  const stop = machines.calls.serve(OPEN_ENDPOINTS, async (isNeeded) => {
    if (isNeeded) await port.reopen();
    const result = await port.listen();
    return result.ok ? { port: result.value, apiPort } : { refusal: result.failure.detail };
  });
  const controller = machines.controller();
  if (
    controller !== undefined &&
    (await machines.calls.call(controller, ARE_ENDPOINTS_NEEDED, null)) === true
  )
    await port.reopen();
  return stop;
}

/** The controller's side. */
export class MachinePorts implements EndpointsAccess {
  readonly #machines: Machines;
  readonly #own: EndpointsPort;
  /** By machine and incarnation. */
  readonly #open = new Map<string, { readonly port: number; readonly apiPort: number }>();
  readonly #stopServing: () => void;
  /** Runs once the ports are needed. */
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(machines: Machines, own: EndpointsPort) {
    this.#machines = machines;
    this.#own = own;
    this.#stopServing = machines.calls.serve(ARE_ENDPOINTS_NEEDED, () => this.#timer !== undefined);
  }

  readonly open = async (): Promise<Result<undefined>> => {
    const own = await this.#own.open();
    if (!own.ok) return own;
    const [detail] = await this.#openAll(false);
    if (detail !== undefined) return fail({ type: 'unavailable', detail });
    this.#keepOpen();
    return own;
  };

  readonly reopen = async (): Promise<void> => {
    const isFirst = this.#timer === undefined;
    this.#keepOpen();
    await Promise.all([this.#own.reopen(), isFirst && this.#openAll(true)]);
  };

  /** Machines that share a host differ in their ports, so the API's port tells which one was asked. */
  readonly urlOf = (headers: IncomingHttpHeaders): string => {
    const asked = Number(/:(?<port>\d+)$/u.exec(headers.host ?? '')?.groups?.['port']);
    const machine = this.#open.values().find(({ apiPort }) => apiPort === asked);
    return this.#own.urlOf(headers, machine?.port);
  };

  get statedUrl(): string | undefined {
    return this.#own.statedUrl;
  }

  readonly warnOfLink = (): string | undefined => this.#own.warnOfLink();

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#stopServing();
  }

  #keepOpen(): void {
    if (!this.#isClosed)
      this.#timer ??= setInterval(() => void this.#openAll(true), LOOK_MS).unref();
  }

  /** Resolves with the refusals. A machine that cannot be reached is asked again later. */
  async #openAll(isNeeded: boolean): Promise<readonly string[]> {
    const machines = this.#machines;
    const members = new Map(
      machines.view().machines.map((machine) => [`${machine.id} ${machine.incarnation}`, machine]),
    );
    for (const key of this.#open.keys()) if (!members.has(key)) this.#open.delete(key);
    const refusals = await Promise.all(
      Array.from(members, async ([key, { id, state }]) => {
        if (this.#open.has(key) || state === 'draining') return [];
        const data = await machines.calls.call(id, OPEN_ENDPOINTS, isNeeded);
        if (data !== undefined && 'refusal' in data) return `On machine ${id}: ${data.refusal}`;
        if (data !== undefined) this.#open.set(key, data);
        return [];
      }),
    );
    return refusals.flat();
  }
}
