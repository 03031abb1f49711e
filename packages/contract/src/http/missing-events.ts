/** The sentences of a trace's `missing`. */
export const missingEvents = {
  untraced: 'It ran with "trace": "off".',
  nothingRan: 'It ended before anything ran.',
  noneLeft: 'The server no longer has the events of this run.',
  firstGone: 'The server no longer has the first events of this run.',
  onTheirWay: 'The last events are still being written. Try again in a moment.',
  cutOff: 'The server stopped before it had written the last events of this run.',
  leftOut:
    'Some events were left out, because they happened faster than the server could record them.',
} as const;
