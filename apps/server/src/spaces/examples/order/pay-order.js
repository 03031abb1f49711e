// This made-up bank is busy at every first call, so the node retries. Run it with the card "expired" to see
// the error edge: that error is not retried.
export default function payOrder(order, held, currency, cloud) {
  if (cloud.invocation.retry === 0) {
    throw Object.assign(new Error('The bank is busy.'), { name: 'Busy' });
  }
  if (order.card === 'expired') throw new Error('The card has expired.');
  return { customer: order.customer, amount: `${order.total} ${currency}`, items: held, checks: 0 };
}
