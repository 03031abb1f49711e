/** The sentences of a trace's `missing`. */
export const missingEvents = {
  untraced: 'It ran with "trace": "off".',
  nothingRan: 'It ended before anything ran.',
  noneLeft: 'The server no longer has the events of this run.',
  firstGone: 'The server no longer has the first events of this run.',
  onTheirWay: 'The last events are still on their way. Ask again in a moment.',
  cutOff: 'The server ended before it had written the last events of this run.',
  leftOut:
    'Some events were left out, because more happened at the same time than the server could write down.',
} as const;
