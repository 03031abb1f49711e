import { expect, test } from 'vitest';
import { BODY_KINDS, bodyKindOf, withBodyKind } from './message-body.ts';

const KINDS = BODY_KINDS.map(({ id }) => id);
const ID = { $field: 'request.id' };
const nameOf = () => 'id';

test('a body is of the kind that was chosen last, and other headers stay', () => {
  const message = { headers: { Accept: 'text/csv' }, body: { id: ID } };
  for (const first of KINDS)
    for (const second of KINDS) {
      const chosen = withBodyKind(withBodyKind(message, first, nameOf), second, nameOf);
      expect([first, bodyKindOf(chosen)]).toEqual([first, second]);
      expect(chosen.headers).toMatchObject(message.headers);
    }
});

test.each(KINDS.filter((kind) => kind !== 'none'))(
  'one row survives the way through %s',
  (kind) => {
    const there = withBodyKind({ body: { id: ID } }, kind, nameOf);
    expect(withBodyKind(there, 'json', nameOf)).toEqual({ body: { id: ID } });
  },
);
