// There are only two prices, so every cache has them almost at once.
export default async function loadPrice(order, cloud) {
  return await cloud.get(`shop:price:${order.item}`);
}
