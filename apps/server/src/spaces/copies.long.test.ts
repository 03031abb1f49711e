// Copies of the lessons, whose ways a thread counts.
import { expect, test } from 'vitest';
import { startWithHotel } from '../testkit/test-hotel.ts';

test('every lesson can be copied into one space, and runs there', async () => {
  await using room = await startWithHotel();
  const { send, copy } = room;
  const lessons = (await send('GET', '/lessons')).json<{ id: string }[]>();
  expect(lessons).toHaveLength(17);
  for (const { id } of lessons) {
    const { dag, arguments: args } = (await copy({ from: { lesson: id } })).json();
    const ran = await send('POST', `/dags/${dag}/invocations`, { arguments: args });
    expect(ran.statusCode, `${id}: ${ran.body}`).toBe(200);
  }
});
