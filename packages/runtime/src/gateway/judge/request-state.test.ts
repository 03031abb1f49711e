// The cases that the header of request-state.ts lists. `request-script.ts` explains the scripts.
import { describe, expect, test } from 'vitest';
import { linesOf, playRequests } from '../../testkit/request-script.ts';

describe('after a 500', () => {
  test.each(
    Object.entries({
      'a repeat with the same key and content is sent, and its success needs no action': `
        key=k0 body=ann -> sent, 500
        key=k0 body=ann -> sent, 201
        end -> no mark`,
      'a repeat under another key in the same attempt is sent, and marks the run': `
        key=x body=ann -> sent, 500
        key=y body=ann -> sent as after-doubt, 201
        end -> after-doubt, unanswered`,
      'a repeat under another key in a later attempt stops the run': `
        key=k0 body=ann -> sent, 500
        restart
        key=k1 body=ann -> stop: moved of k0`,
      'other content under the same call key stops the run': `
        key=k0 body=ann -> sent, 500
        restart
        key=k0 body=ben -> stop: reused-key of k0`,
      'a final rejection of the repeat needs no action, even if no call is committed': `
        key=k0 body=ann dropped -> sent, 500
        key=k0 body=ann dropped -> sent, 402
        end -> no mark`,
      'a 409 for the repeat leaves the effect unknown': `
        key=k0 body=ann dropped -> sent, 500
        key=k0 body=ann dropped -> sent, 409
        end -> unanswered`,
      'a committed call that has received the 500 does not account for the request': `
        key=k0 body=ann -> sent, 500
        end -> unanswered`,
      'a committed call that has only received a 429 does not account for the request': `
        key=k0 body=ann dropped -> sent, 500
        key=k0 body=ann -> sent, 429
        end -> unanswered`,
    }),
  )('%s', (_title, script) => {
    const lines = linesOf(script);
    expect(playRequests(lines)).toEqual(lines);
  });
});
