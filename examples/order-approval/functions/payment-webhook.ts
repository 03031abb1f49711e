// The service may report a payment early, twice, or after its order was closed.
import { changeOrder, orderKey } from '../lib/order.ts';

interface Report {
  id: string;
  reference: string;
  status: 'succeeded' | 'failed';
}

export default async function paymentWebhook(request: EndpointRequest<Report>, cloud: Cloud) {
  const signature = await cloud.hmac('PAY_WEBHOOK_KEY', request.text ?? '');
  if (!areEqual(request.headers['x-signature'] ?? '', signature)) return { statusCode: 401 };
  const { id: payment, reference: id, status } = request.body;
  if ((await cloud.get(orderKey(id))) === undefined) return { statusCode: 404 };
  const isPaid = status === 'succeeded';
  const before = await changeOrder(cloud, id, () => (isPaid ? { payment } : {}));
  if (before.payment !== undefined) return { statusCode: 204 };
  // Both take effect only together with the change above.
  if (before.status === 'open')
    await cloud.resume(
      id,
      'paid',
      isPaid ? { ok: true } : { ok: false, note: 'The payment has failed.' },
    );
  else if (isPaid) await cloud.start('refund', { id, payment });
  return { statusCode: 204 };
}

/** Takes the same time wherever the texts differ. */
function areEqual(given: string, expected: string): boolean {
  let difference = given.length ^ expected.length;
  for (let at = 0; at < expected.length; at += 1)
    difference |= given.charCodeAt(at) ^ expected.charCodeAt(at);
  return difference === 0;
}
