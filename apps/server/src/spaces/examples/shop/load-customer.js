// A customer's first order on a worker misses its cache, and the later ones hit. So the caches warm up.
export default async function loadCustomer(order, cloud) {
  return await cloud.get(`shop:customer:${order.customer}`);
}
