/**
 * The changes of the machines and their outages, as `GET /api/v1/cluster/history` tells them. Every machine
 * has all of it, and answers while there is no controller.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  type ClusterChange,
  clusterChange,
  type ClusterHistory,
  isMachineChange,
  type LogEntry,
} from '@stormglass/contract';
import type { Machines } from '@stormglass/control';
import type { Cluster } from '../cluster/cluster.ts';
import { SharedLog } from '../cluster/shared-log.ts';
import { isCall } from '../forwarding/destination.ts';
import { OutageMeter } from './outage-meter.ts';
import { memberOf, type OutageReport, outageReport, outagesOf } from './outage-report.ts';

const CHANGES_MAX = 2_000;
const REPORTS_MAX = 1_000;
const LOOK_MS = 500;

interface Dependencies {
  /** With this machine's own events. */
  readonly cluster: Pick<Cluster, 'machines' | 'router'>;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Whether the load balancer calls {@link MachineHistory.countCutOff}. */
  readonly countsCutOff?: boolean;
}

export class MachineHistory {
  readonly #deps: Dependencies;
  readonly #changes: SharedLog<ClusterChange>;
  readonly #reports: SharedLog<OutageReport>;
  readonly #meter: OutageMeter | undefined;
  readonly #stops: (() => void)[] = [];

  constructor(deps: Dependencies) {
    const { machines, router } = deps.cluster;
    this.#deps = deps;
    this.#changes = new SharedLog(machines, {
      name: 'machine-changes',
      schema: clusterChange,
      entriesMax: CHANGES_MAX,
    });
    this.#reports = new SharedLog(machines, {
      name: 'outage-reports',
      schema: outageReport,
      entriesMax: REPORTS_MAX,
    });
    this.#stops.push(router.onAppend(this.#onEvent));
    this.#meter = machines && this.#measure(machines);
  }

  read(): ClusterHistory {
    const { cluster, countsCutOff = false } = this.#deps;
    const { machines } = cluster;
    const members = machines?.view().machines.map(memberOf) ?? [];
    const self = machines && memberOf({ id: machines.self, incarnation: machines.incarnation });
    return {
      changes: this.#changes.values().toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at)),
      outages: outagesOf(this.#reports.values(), members, self),
      countsCutOff,
    };
  }

  /** For each request that a client sends to this machine. */
  readonly watch = (request: IncomingMessage, response: ServerResponse): void => {
    if (this.#meter === undefined || !isCall(request)) return;
    const end = this.#meter.beginCall();
    // A forwarded answer has as many listeners as Node allows without a warning.
    response.setMaxListeners(response.getMaxListeners() + 1);
    response.on('close', () => {
      if (!response.writableEnded) end('abandoned');
      else end(response.statusCode === 503 || response.statusCode === 504 ? 'failed' : 'answered');
    });
  };

  readonly countCutOff = (tookMs: number): void => this.#meter?.countCutOff(tookMs);

  close(): void {
    for (const stop of this.#stops) stop();
  }

  #measure(machines: Machines): OutageMeter {
    const meter = new OutageMeter({
      self: { id: machines.self, incarnation: machines.incarnation },
      view: machines.view,
      isQuiet: machines.isQuiet,
      nowMs: this.#deps.nowMs,
      publish: (report) => this.#reports.put(`${report.member} ${report.reporter}`, report),
    });
    const timer = setInterval(() => meter.look(), LOOK_MS).unref();
    this.#stops.push(
      () => clearInterval(timer),
      machines.onChange((view, before) => meter.onChange(view, before)),
      machines.peers.onLink((machine, isUp) => meter.onLink(machine, isUp)),
    );
    return meter;
  }

  readonly #onEvent = (entry: LogEntry): void => {
    const event = entry.kind === 'cluster.changed' ? entry.event() : undefined;
    if (event?.kind !== 'cluster.changed' || entry.space !== undefined) return;
    const { change, id, machine, epoch, generation } = event;
    if (!isMachineChange(change) && change !== 'compacted') return;
    this.#changes.put(`${change} ${id} ${epoch ?? generation}`, {
      ...{ at: new Date(this.#deps.nowMs()).toISOString(), change, id },
      ...(machine !== undefined && { machine }),
      ...(epoch !== undefined && { epoch }),
    });
  };
}
