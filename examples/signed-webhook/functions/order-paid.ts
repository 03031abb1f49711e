// POST /webhooks/order-paid: a shop reports a paid order, and the warehouse is asked to ship it.
import { order } from '../lib/order.ts';
import { isSigned } from '../lib/signature.ts';

interface HttpRequest {
  headers: Record<string, string | undefined>;
  body: unknown;
  /** The body as it came, which is what the shop has signed. */
  text?: string;
}

const WAREHOUSE_MS_MAX = 5_000;

export default async function orderPaid(request: HttpRequest, cloud: Cloud) {
  if (!(await isSigned(cloud, request.text ?? '', request.headers['x-signature'])))
    return Response.json({ error: 'The signature does not match.' }, { status: 401 });

  const parsed = order.safeParse(request.body);
  if (!parsed.success) {
    const issues = parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
    return Response.json({ error: 'This is no order.', issues }, { status: 422 });
  }

  // The trigger's idempotency key answers repeats for a day. This record answers later ones.
  const { id, email, items } = parsed.data;
  const shipped = await cloud.get(`shipment/${id}`);
  if (shipped !== undefined) return shipped;

  const response = await fetch(`${process.env.WAREHOUSE_URL}/shipments`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      // A placeholder. The server puts the token in its place, for the secret's hosts only.
      authorization: `Bearer ${process.env.WAREHOUSE_TOKEN}`,
      // For a request that reached the warehouse, but whose response was lost.
      'idempotency-key': id,
    },
    body: JSON.stringify({ order: id, email, items }),
    signal: AbortSignal.timeout(WAREHOUSE_MS_MAX),
  }).catch((error: Error) => error);
  if (response instanceof Error || !response.ok) {
    const cause = response instanceof Error ? response.message : `status ${response.status}`;
    console.error(`order ${id} is not shipped: ${cause}`);
    return Response.json({ error: 'The warehouse did not take the order.' }, { status: 502 });
  }

  const shipment = { order: id, shipment: (await response.json()).id };
  await cloud.put(`shipment/${id}`, shipment);
  console.log(`order ${id} is shipped as ${shipment.shipment}`);
  return shipment;
}
