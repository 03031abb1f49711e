// If all retries fail, the run is listed as failed. Retrying that run sends the same key again.
import { changeOrder } from '../lib/order.ts';
import { sendOnce } from '../lib/payments.ts';

export default async function sendRefund(id: string, payment: string, cloud: Cloud) {
  const { id: refund } = await sendOnce(cloud, '/refunds', { payment });
  await changeOrder(cloud, id, () => ({ refund }));
  return refund;
}
