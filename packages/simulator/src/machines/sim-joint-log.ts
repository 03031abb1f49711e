/**
 * The production joint log on one simulated machine. A machine's events have one order here from the start,
 * and closed batches stay uncompressed.
 */
import { type EmittedEvent, logEntry, type LogEntry } from '@stormglass/contract';
import {
  type ClosedGroup,
  type ControlCluster,
  EventLog,
  type EventPacker,
  EventRouter,
  JointLog,
  type Service,
  type TextRing,
} from '@stormglass/control';
import type { SimLinksPort } from './sim-machine-links.ts';

const nothing = (): undefined => undefined;

const PLAIN: EventPacker = {
  compress: (text) => new TextEncoder().encode(text),
  decompress: (bytes) => new TextDecoder().decode(bytes),
  termsOf: () => new Uint8Array(),
};

function textRingOf(): TextRing {
  const texts = new Map<number, string>();
  let [dropped, newest] = [0, 0];
  const at = (number: number): string => texts.get(number) ?? '';
  const push = (text: string): void => void texts.set((newest += 1), text);
  const dropOldest = (): void => void texts.delete((dropped += 1));
  return { at, push, dropOldest };
}

export class SimJointLog {
  /** The events of all machines, while this one is the controller. */
  readonly log = new EventLog(textRingOf);
  readonly router = new EventRouter(this.log);
  readonly collector: Service;
  readonly whenLogged: JointLog['whenLogged'];
  /** The events that this machine has unpacked or taken one by one, as the controller. */
  eventsHandled = 0;
  /** The groups that it has logged closed. */
  closedGroups = 0;
  /** Since when this machine is the controller that collects. */
  collectsSinceUs = Infinity;
  readonly #joint: JointLog;
  /** All that the log was given. It keeps only the newest, and here no history takes the others. */
  readonly #given: Pick<ClosedGroup, 'open'>[] = [];

  constructor({ ports, machines }: ControlCluster, links: SimLinksPort) {
    this.#joint = new JointLog({
      hub: {
        inEventOrder: (step) => step(),
        whenLogged: async () => undefined,
        setLogBehind: nothing,
      },
      links: { ...links, self: { id: machines.self } },
      calls: machines.calls,
      packer: PLAIN,
      ports,
      nowUs: ports.clock.nowUs,
      onSkipped: nothing,
    });
    this.#joint.follow(machines.view());
    machines.onChange((view) => this.#joint.follow(view));
    this.whenLogged = this.#joint.whenLogged;
    const onEvent = (entry: LogEntry): void => {
      this.eventsHandled += entry.count;
      this.#given.push({ open: () => [entry] });
      this.router.append(entry);
    };
    const onClosed = (group: ClosedGroup): boolean => {
      const open: ClosedGroup['open'] = () => {
        this.eventsHandled += group.count;
        return group.open();
      };
      const isTaken = this.router.appendClosed({ ...group, open });
      this.closedGroups += Number(isTaken);
      if (isTaken) this.#given.push(group);
      return isTaken;
    };
    this.collector = {
      start: () => {
        this.collectsSinceUs = ports.clock.nowUs();
        this.#joint.collect({ onEvent, onClosed, onReplaced: nothing });
      },
      stop: () => this.#joint.stopCollecting(),
    };
  }

  add(event: EmittedEvent, at: number): LogEntry {
    const entry = logEntry(at, event);
    this.#joint.add(entry, true);
    return entry;
  }

  /** Opens the whole log, after the events that it has dropped. */
  entries(): readonly LogEntry[] {
    const { log } = this;
    const { oldest, newest } = log;
    const given = this.#given.values().flatMap((group) => group.open());
    const kept = Array.from(
      { length: newest - oldest + 1 },
      (_, at) => log.entry(oldest + at) ?? [],
    );
    return [...given.take(oldest - 1), ...kept.flat()];
  }
}
