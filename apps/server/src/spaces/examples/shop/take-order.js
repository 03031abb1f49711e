// Makes up an order from its number: one of 60 customers buys tea, or now and then a pot.
export default function takeOrder(number) {
  if (!Number.isInteger(number) || number < 1) throw new Error('number must be 1, 2, 3 …');
  const scattered = Math.floor(Math.abs(Math.sin(number)) * 1_000_000);
  return { number, customer: (scattered % 60) + 1, item: number % 5 === 0 ? 'pot' : 'tea' };
}
