import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MailOrder, type NumberedMail } from './mail-order.ts';

const everythingFrom = (order: MailOrder<NumberedMail>, come: readonly NumberedMail[]): number[] =>
  come.flatMap((mail) => {
    if (!order.isDone(mail.sequence)) order.add(mail);
    const next: number[] = [];
    for (let taken = order.next(); taken !== undefined; taken = order.next()) {
      next.push(taken.sequence);
    }
    return next;
  });

const mail = (sequence: number, settled = 0): NumberedMail => ({ sequence, settled, message: '1' });

test('[EXEC3] repeated and reordered messages are delivered once and in sequence', () => {
  const coming = fc.integer({ min: 1, max: 8 }).chain((count) =>
    fc
      .array(fc.integer({ min: 1, max: count }), { maxLength: 20 })
      .map((repeated) => [...Array.from({ length: count }, (_, index) => index + 1), ...repeated])
      .chain((all) => fc.shuffledSubarray(all, { minLength: all.length })),
  );
  fc.assert(
    fc.property(coming, (sequences) => {
      const order = new MailOrder<NumberedMail>();
      const taken = everythingFrom(
        order,
        sequences.map((sequence) => mail(sequence)),
      );
      expect(taken).toEqual([...new Set(sequences)].toSorted((a, b) => a - b));
      expect([order.early, order.earlyLength]).toEqual([0, 0]);
    }),
  );
});

test('[EXEC3] a message that its sender has abandoned is skipped, even if it arrives later', () => {
  const order = new MailOrder<NumberedMail>();
  expect(everythingFrom(order, [mail(3), mail(4)])).toEqual([]);
  expect(everythingFrom(order, [mail(5, 3)])).toEqual([4, 5]);
  expect(everythingFrom(order, [mail(1), mail(2), mail(3), mail(6, 3)])).toEqual([6]);
  expect([order.early, order.earlyLength]).toEqual([0, 0]);
});
