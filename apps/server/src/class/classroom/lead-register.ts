/**
 * The presenter's place. The last write wins, whichever presenter made it.
 */
import {
  hasRole,
  type LeadPlace,
  leadPlace,
  type LeadState,
  type PersonDetail,
  PLACE_LENGTH_MAX,
} from '@stormglass/contract';
import { type LeadRecord, Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, orUndefined, type Result, succeed } from '@stormglass/core';

export const AWAY_AFTER_MS = 10_000;
const KEY = 'newest';

interface LeadDependencies {
  readonly cluster: TableCluster;
  /** Numbers a new state, and has it sent to the followers. */
  readonly publish: () => number;
  readonly hasStream: (person: string) => boolean;
}

export class LeadRegister {
  readonly #deps: LeadDependencies;
  readonly #stored: Table<LeadRecord>;
  #state: LeadState = { number: 0, status: 'none' };
  /** Silence means nothing for a presenter who leads over HTTP alone. */
  #hadStream = false;
  /** The only stream whose signs of life count, if the place is tied to one. */
  #tiedStream: object | undefined;
  #awayTimer: NodeJS.Timeout | undefined;

  constructor(deps: LeadDependencies) {
    this.#deps = deps;
    this.#stored = new Table(deps.cluster, TABLES.lead);
  }

  get state(): LeadState {
    return this.#state;
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#stored.lead(term);
    const record = this.#stored.get(KEY);
    if (record === undefined) return;
    const at = leadPlace.safeParse(JSON.parse(record.at ?? 'null')).data;
    const { hadStream = false, ...state } = record;
    this.#hadStream = hadStream;
    this.#state = { ...state, at, number: this.#deps.publish() };
    this.#restartAwayTimer();
  }

  lead({ person, name }: PersonDetail, at: LeadPlace, tiedStream?: object): Result<LeadState> {
    const subjects = [at.lesson, at.lecture, at.lab, at.space, at.dag, at.function, at.run];
    if (subjects.every((part) => part === undefined)) {
      const detail =
        'A place names a lesson, lecture, Lab, space, DAG, function or run: {"lesson": {"id": "a-cache-hit", "step": 1}}.';
      return fail({ type: 'invalid-request', detail });
    }
    // Unknown fields may nest too deeply to be written.
    if ((orUndefined(() => JSON.stringify(at).length) ?? Infinity) > PLACE_LENGTH_MAX) {
      const detail =
        `A place may have at most ${PLACE_LENGTH_MAX} characters as JSON, because every ` +
        'follower gets it.';
      return fail({ type: 'body-too-large', detail });
    }
    this.#hadStream = this.#deps.hasStream(person);
    this.#tiedStream = tiedStream;
    this.#set({ status: 'leading', by: name, person, at });
    return succeed(this.#state);
  }

  isPresenter(caller: PersonDetail): boolean {
    const { person, status } = this.#state;
    return caller.person === person && status !== 'over' && hasRole(caller, 'present');
  }

  /** Takes a sign of life from a stream, which matters if it is the presenter's. */
  noteAlive(caller: PersonDetail, stream: object): void {
    if (!this.isPresenter(caller) || (this.#tiedStream ?? stream) !== stream) return;
    if (!this.#hadStream) {
      this.#hadStream = true;
      this.#save();
    }
    if (this.#state.status === 'leading' && this.#state.by === caller.name)
      this.#restartAwayTimer();
    else this.#set({ ...this.#state, status: 'leading', by: caller.name });
  }

  end(): void {
    this.#set({ ...this.#state, status: 'over' });
  }

  /** Forgets a class that is over, so that the next one does not begin with its end. */
  forgetIfOver(): void {
    if (this.#state.status === 'over') this.#set({ status: 'none' });
  }

  whenWritten(): Promise<void> {
    return this.#stored.whenWritten();
  }

  close(): Promise<void> {
    clearTimeout(this.#awayTimer);
    return this.#stored.flush();
  }

  #set({ status, by, person, at }: Omit<LeadState, 'number'>): void {
    this.#state = { number: this.#deps.publish(), status, by, person, at };
    this.#save();
    this.#restartAwayTimer();
  }

  #save(): void {
    const { status, by, person, at } = this.#state;
    void this.#stored.set(KEY, {
      status,
      by,
      person,
      at: JSON.stringify(at),
      hadStream: this.#hadStream,
    });
  }

  #restartAwayTimer(): void {
    clearTimeout(this.#awayTimer);
    if (this.#state.status !== 'leading' || !this.#hadStream) return;
    this.#awayTimer = setTimeout(
      () => this.#set({ ...this.#state, status: 'away' }),
      AWAY_AFTER_MS,
    ).unref();
  }
}
