/**
 * The changes of the machines, their outages and their workers' crashes, as `GET /api/v1/cluster/history`
 * tells them. Every machine has all of it, and answers while there is no controller.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  type ClusterChange,
  type ClusterHistory,
  isMachineChange,
  type LogEntry,
} from '@stormglass/contract';
import { CHANGE_TOPICS, OUTAGE_TOPICS, type OutageReport, SharedLog } from '@stormglass/control';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { isCall } from '../forwarding/destination.ts';
import { OutageMeter } from './outage-meter.ts';
import { memberOf, outagesOf } from './outage-report.ts';

const CHANGES_MAX = 2_000;
const REPORTS_MAX = 1_000;
const LOOK_MS = 500;

interface Dependencies {
  readonly cluster: Pick<Cluster, 'machines' | 'ownEvents'>;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Whether the load balancer calls {@link MachineHistory.countCutOff}. */
  readonly countsCutOff?: boolean;
}

export class MachineHistory {
  readonly #deps: Dependencies;
  readonly #changes: SharedLog<ClusterChange>;
  readonly #reports: SharedLog<OutageReport>;
  #meter: OutageMeter | undefined;
  readonly #stops: (() => void)[] = [];

  constructor(deps: Dependencies) {
    const { machines, ownEvents } = deps.cluster;
    this.#deps = deps;
    this.#changes = new SharedLog(machines, CHANGE_TOPICS, CHANGES_MAX);
    this.#reports = new SharedLog(machines, OUTAGE_TOPICS, REPORTS_MAX);
    this.#stops.push(ownEvents.router.onAppend(this.#onEvent));
  }

  read(): ClusterHistory {
    const { cluster, countsCutOff = false } = this.#deps;
    const { machines } = cluster;
    const members = machines.view().machines.map(memberOf);
    const self = memberOf({ id: machines.self, incarnation: machines.incarnation });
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

  /** Measures outages from now on, by the requests that are given to {@link watch}. */
  measure(): void {
    const { machines } = this.#deps.cluster;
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
    this.#meter = meter;
  }

  readonly #onEvent = (entry: LogEntry): void => {
    const event = entry.kind === 'cluster.changed' ? entry.event() : undefined;
    if (event?.kind !== 'cluster.changed' || entry.space !== undefined) return;
    const { change, id, machine, epoch, generation } = event;
    if (!isMachineChange(change) && change !== 'compacted' && change !== 'worker-crashed') return;
    const at = new Date(this.#deps.nowMs()).toISOString();
    this.#changes.put(`${change} ${id} ${epoch ?? generation ?? at}`, {
      ...{ at, change, id },
      ...(machine !== undefined && { machine }),
      ...(epoch !== undefined && { epoch }),
    });
  };
}
