/** The state of the live connection, as a pure state machine that `LiveStream` drives. */

export type ConnectionStatus = 'connecting' | 'catching-up' | 'live' | 'reconnecting';

export interface Connection {
  readonly status: ConnectionStatus;
  /** Round trip to the server, milliseconds; absent until the first heartbeat came back. */
  readonly latencyMs?: number | undefined;
  /** Attempts that failed since the stream was last live. */
  readonly failures: number;
  /** Wall time (milliseconds since 1970) at which the stream was lost. */
  readonly lostAtMs?: number | undefined;
  /** Wall time of the next attempt, while one is waited for. */
  readonly retryAtMs?: number | undefined;
  /** Why the stream was lost, as a sentence for people. */
  readonly reason?: string | undefined;
}

export type ConnectionInput =
  /** A socket is being opened. */
  | { readonly type: 'attempt' }
  /** The server said hello. */
  | { readonly type: 'greeted' }
  /** Everything that had happened when the server said hello has arrived. */
  | { readonly type: 'caught-up' }
  | { readonly type: 'measured'; readonly latencyMs: number }
  | {
      readonly type: 'lost';
      readonly atMs: number;
      readonly retryAtMs: number;
      readonly reason: string;
    };

export const INITIAL_CONNECTION: Connection = { status: 'connecting', failures: 0 };

export function nextConnection(connection: Connection, input: ConnectionInput): Connection {
  switch (input.type) {
    case 'attempt':
      return { ...connection, retryAtMs: undefined };
    case 'greeted':
      return { ...connection, status: 'catching-up', retryAtMs: undefined };
    case 'caught-up':
      return connection.status === 'catching-up'
        ? { status: 'live', failures: 0, latencyMs: connection.latencyMs }
        : connection;
    case 'measured':
      return { ...connection, latencyMs: input.latencyMs };
    case 'lost':
      return {
        status: 'reconnecting',
        failures: connection.failures + 1,
        // Failed attempts bring no newer data, so the time of the first loss stays.
        lostAtMs: connection.lostAtMs ?? input.atMs,
        retryAtMs: input.retryAtMs,
        reason: input.reason,
      };
  }
}

/** Whether the events received so far reflect the present state of the cluster. */
export const isCurrent = (connection: Connection): boolean => connection.status === 'live';
