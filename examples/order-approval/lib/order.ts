export interface Item {
  name: string;
  count: number;
}

export interface Order {
  /** The id of the order's run. */
  id: string;
  /** `null` for a guest. */
  customer: string | null;
  /** ISO 8601, which sorts as text. */
  placedAt: string;
  card: string;
  items: Item[];
  /** In cents. */
  total: number;
  status: 'open' | 'shipped' | 'closed' | 'returned';
  reason?: string;
  /** The ids at the payment service. Only its webhook sets `payment`. */
  payment?: string;
  refund?: string;
}

export const orderKey = (id: string) => `orders/${id}`;
export const stockKey = (name: string) => `stock/${name}`;

/** An error whose `code` an edge can ask for. */
export const refusal = (code: string, message: string) =>
  Object.assign(new Error(message), { code });

/**
 * Resolves to the order as it was. All changes go through `update`, so of two concurrent ones one sees the
 * other.
 */
export async function changeOrder(
  cloud: Cloud,
  id: string,
  change: (order: Order) => Partial<Order>,
): Promise<Order> {
  let before: Order | undefined;
  await cloud.update<Order>(orderKey(id), (order) => {
    if (order === undefined) throw new Error(`There is no order ${id}.`);
    before = order;
    return { ...order, ...change(order) };
  });
  return before as Order;
}

/** Gives back the items of an open order, and its money if that has come. The webhook refunds later money. */
export async function closeOrder(cloud: Cloud, id: string, reason: string): Promise<void> {
  const before = await changeOrder(cloud, id, ({ status }) =>
    status === 'open' ? { status: 'closed', reason } : {},
  );
  if (before.status !== 'open') return;
  for (const { name, count } of before.items)
    await cloud.update<number>(stockKey(name), (left = 0) => left + count);
  if (before.payment !== undefined) await cloud.start('refund', { id, payment: before.payment });
}
