export interface Room {
  readonly host: string;
  readonly phase: 'lobby' | 'asking' | 'over';
  /** The number of the open question, from 1. */
  readonly n: number;
  readonly text?: string;
  readonly winner?: string;
  /** When the room last changed, in milliseconds since 1970. */
  readonly at: number;
}

/** The points of each player of a room. */
export type Scores = Readonly<Record<string, number>>;

export interface Prize {
  readonly room: string;
  readonly winner: string;
  readonly cents: number;
  readonly id: string;
}

export const SEATS = 25;
export const QUESTIONS_MAX = 20;

export const question = (n: number) => ({ text: `What is ${n} times 7?`, right: String(n * 7) });

/** Names of rooms and players become parts of keys, so they must not contain a colon. */
export const isName = (name: unknown): name is string =>
  typeof name === 'string' && /^[A-Za-z\d][\w-]{1,19}$/u.test(name);

export const refuse = (statusCode: number, body: string) => ({ statusCode, body });
