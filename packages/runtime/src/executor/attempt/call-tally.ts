/**
 * Decides which nested calls are traced, and counts the others for `events.omitted`.
 */

/** The number of nested calls that the trace can still take. */
export interface TraceRoom {
  left: number;
}

/** Counts the nested calls of one node of the run's own DAG. Several tallies may share a trace budget. */
export class CallTally {
  readonly room: TraceRoom;
  omitted = 0;

  constructor(room: TraceRoom) {
    this.room = room;
  }

  /** Whether the next call is traced. */
  take(): boolean {
    if (this.room.left > 0) {
      this.room.left -= 1;
      return true;
    }
    this.omitted += 1;
    return false;
  }
}
