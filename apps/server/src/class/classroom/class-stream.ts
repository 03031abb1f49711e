/**
 * The class on the live stream. A connection keeps only the number of the last state it sent, so a slow phone
 * builds up no queue: it skips to the newest states once its socket has room.
 */
import {
  type ClassDown,
  type ClassUp,
  hasRole,
  type PersonDetail,
  type Problem,
} from '@stormglass/contract';
import type { WebSocket } from 'ws';
import { roleNeeded } from '../../access/role-needed.ts';
import { detailOf } from '../../access/sign-ins.ts';
import { problemOf } from '../../http/problem-document.ts';
import type { Rounds } from '../rounds/rounds.ts';
import type { LeadRegister } from './lead-register.ts';
import type { Presence } from './presence.ts';
import { questionFor } from './question.ts';
import type { Questions } from './questions.ts';
import { Throttle } from '../throttle.ts';

export const FRAME_INTERVAL_MS = 100;
/** A dead socket can look open for minutes, so the presenter's are pinged this often. */
const PRESENTER_PING_INTERVAL_MS = 1_000;

export interface ClassStates {
  readonly lead: LeadRegister;
  readonly questions: Questions;
  readonly rounds: Rounds;
  readonly presence: Presence;
}

export class ClassConnection {
  readonly #states: ClassStates;
  readonly #socket: WebSocket;
  readonly #onClose: () => void;
  #caller: PersonDetail;
  /** The person as this viewer last saw it. */
  #sentCaller: PersonDetail;
  /** All states up to this number have been sent; `undefined` until the viewer follows. */
  #sentNumber: number | undefined;
  #readsRounds = false;
  /** Frames that the operating system has not taken yet. */
  #unsentCount = 0;
  #isBehind = false;

  constructor(states: ClassStates, socket: WebSocket, caller: PersonDetail, onClose: () => void) {
    this.#states = states;
    this.#socket = socket;
    this.#caller = caller;
    this.#sentCaller = caller;
    this.#onClose = onClose;
    socket.on('pong', this.#noteAlive);
  }

  get person(): string {
    return this.#caller.person;
  }

  /** Returns the reason if the frame is refused. */
  receive(frame: ClassUp): Problem | undefined {
    const { lead, presence } = this.#states;
    if (frame.type === 'lead') {
      if (!hasRole(this.#caller, 'present')) return roleNeeded('present', 'Leading the class');
      const led = lead.lead(
        this.#caller,
        frame.at,
        frame.isTiedToStream === true ? this : undefined,
      );
      return led.ok ? undefined : problemOf(led.failure);
    }
    this.#noteAlive();
    if (frame.type === 'here') {
      presence.report(this.#caller.person, this, frame);
      return undefined;
    }
    if (this.#sentNumber === undefined)
      presence.report(this.#caller.person, this, { status: 'with' });
    this.#sentNumber = 0;
    this.#readsRounds = frame.rounds === true;
    this.pump();
    return undefined;
  }

  setCaller(caller: PersonDetail): void {
    if (caller === this.#caller) return;
    if (caller.role !== this.#caller.role) this.#states.questions.republish();
    this.#caller = caller;
    this.pump();
  }

  pingIfPresenter(): void {
    if (this.#states.lead.isPresenter(this.#caller)) this.#socket.ping();
  }

  pump(): void {
    this.#isBehind = this.#unsentCount > 0;
    if (!this.#isBehind) this.flush();
  }

  /** Sends the states that the viewer lacks, in the order of their numbers, even if the socket is full. */
  flush(): void {
    const sent = this.#sentNumber;
    if (sent === undefined) return;
    if (this.#sentCaller !== this.#caller) this.#send({ type: 'me', ...detailOf(this.#caller) });
    this.#sentCaller = this.#caller;
    const {
      lead,
      questions: { current },
      rounds,
      presence,
    } = this.#states;
    const frames: Exclude<ClassDown, { type: 'me' }>[] = [];
    if (lead.state.number > sent) frames.push({ type: 'lead', ...lead.state });
    if (current !== undefined && current.number > sent)
      frames.push({
        type: 'question',
        number: current.number,
        ...questionFor(this.#caller, current.question),
      });
    if (this.#readsRounds && rounds.number > sent)
      frames.push({ type: 'rounds', ...rounds.stateFor(this.#caller) });
    if (presence.counts.number > sent) frames.push({ type: 'people', ...presence.counts });
    for (const frame of frames.toSorted((a, b) => a.number - b.number)) {
      this.#sentNumber = frame.number;
      this.#send(frame);
    }
  }

  close(): void {
    this.#sentNumber = undefined;
    this.#socket.off('pong', this.#noteAlive);
    this.#states.presence.report(this.#caller.person, this, { status: 'away' });
    this.#onClose();
  }

  readonly #noteAlive = (): void => {
    this.#states.lead.noteAlive(this.#caller, this);
  };

  #send(frame: ClassDown): void {
    this.#unsentCount += 1;
    this.#socket.send(JSON.stringify(frame), { compress: false }, () => {
      this.#unsentCount -= 1;
      if (this.#isBehind) this.pump();
    });
  }
}

/** The connections that have sent a frame of the class. */
export class ClassStream {
  readonly #states: ClassStates;
  readonly #connections = new Set<ClassConnection>();
  readonly #sending = new Throttle(FRAME_INTERVAL_MS, () => {
    for (const connection of this.#connections) connection.pump();
  });
  #pinging: NodeJS.Timeout | undefined;

  constructor(states: ClassStates) {
    this.#states = states;
  }

  connect(socket: WebSocket, caller: PersonDetail): ClassConnection {
    const connection = new ClassConnection(this.#states, socket, caller, () => {
      this.#connections.delete(connection);
      if (this.#connections.size === 0) this.close();
    });
    this.#connections.add(connection);
    this.#pinging ??= setInterval(this.#pingPresenter, PRESENTER_PING_INTERVAL_MS).unref();
    return connection;
  }

  has(person: string): boolean {
    return this.#connections.values().some((connection) => connection.person === person);
  }

  sendSoon(): void {
    if (this.#connections.size > 0) this.#sending.request();
  }

  /** For the last state before the sockets close. */
  sendNow(): void {
    for (const connection of this.#connections) connection.flush();
  }

  close(): void {
    this.#sending.cancel();
    clearInterval(this.#pinging);
    this.#pinging = undefined;
  }

  readonly #pingPresenter = (): void => {
    for (const connection of this.#connections) connection.pingIfPresenter();
  };
}
