/**
 * Chooses the nested calls that a trace has, and counts the others for `events.omitted`.
 */

/** The number of nested calls that the trace can still take. */
export interface TraceRoom {
  left: number;
}

/** The count of one node of the run's own DAG. Several may share their room. */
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
