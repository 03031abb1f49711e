/** The sentences of a trace's `missing`. */
export declare const MISSING: {
  readonly untraced: 'It ran with "trace": "off".';
  readonly nothingRan: 'It ended before anything ran.';
  readonly noneLeft: 'The server no longer has the events of this run.';
  readonly firstGone: 'The server no longer has the first events of this run.';
  readonly onTheirWay: 'The last events are still on their way. Ask again in a moment.';
  readonly cutOff: 'The server ended before it had written the last events of this run.';
  readonly leftOut: 'Some events were left out, because more happened at once than the server could write down.';
};
