/**
 * Who follows the class at the moment. A person with several tabs counts once, as the tab that reported last.
 */
import type { PersonSummary } from '@stormglass/contract';
import type { SignIn } from '@stormglass/control';
import type { SignIns } from '../../access/sign-ins.ts';
import type { LeadRegister } from './lead-register.ts';
import { Throttle } from '../throttle.ts';

/** Every follower gets the counts, and 200 people change them all the time. */
const COUNT_INTERVAL_MS = 500;

type Report = Pick<PersonSummary, 'status' | 'step'>;

interface Attendee {
  /** By stream, the newest last. Streams that are away have none. */
  readonly reports: Map<object, Report>;
  changedAtMs: number;
}

interface PresenceDependencies {
  readonly signIns: SignIns;
  readonly lead: LeadRegister;
  /** Numbers a new state, and has it sent to the followers. */
  readonly publish: () => number;
}

export class Presence {
  readonly #deps: PresenceDependencies;
  readonly #attendees = new Map<string, Attendee>();
  readonly #counting = new Throttle(COUNT_INTERVAL_MS, () => this.#count());
  #counts = { number: 0, here: 0, aside: 0 };

  constructor(deps: PresenceDependencies) {
    this.#deps = deps;
  }

  get counts() {
    return this.#counts;
  }

  report(person: string, stream: object, { status, step }: Report): void {
    const attendee = this.#attendees.get(person) ?? { reports: new Map(), changedAtMs: 0 };
    this.#attendees.set(person, attendee);
    if (attendee.reports.delete(stream)) attendee.changedAtMs = performance.now();
    if (status !== 'away') attendee.reports.set(stream, { status, step });
    if (this.#counts.number === 0) this.#counting.runNow();
    else this.#counting.request();
  }

  recount(): void {
    if (this.#attendees.size > 0) this.#counting.request();
  }

  summaryOf({ person: id, name, role, space }: SignIn): PersonSummary {
    const attendee = this.#attendees.get(id);
    const report = attendee && [...attendee.reports.values()].at(-1);
    if (report !== undefined) return { id, name, role, space, ...report };
    const awaySeconds = attendee && Math.floor((performance.now() - attendee.changedAtMs) / 1_000);
    return { id, name, role, space, status: 'away', awaySeconds };
  }

  close(): void {
    this.#counting.cancel();
  }

  #count(): void {
    const { signIns, lead, publish } = this.#deps;
    let [here, aside] = [0, 0];
    for (const id of this.#attendees.keys()) {
      const person = signIns.find(id);
      if (person === undefined) this.#attendees.delete(id);
      if (person === undefined || person.role === 'owner' || lead.isPresenter(person)) continue;
      const { status } = this.summaryOf(person);
      if (status !== 'away') here += 1;
      if (status === 'aside') aside += 1;
    }
    const last = this.#counts;
    if (last.number === 0 || last.here !== here || last.aside !== aside)
      this.#counts = { number: publish(), here, aside };
  }
}
