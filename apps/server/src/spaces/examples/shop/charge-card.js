// The wait stands for a payment service. The longer it takes, the more orders overlap.
export default async function chargeCard(customer, price, left, cloud) {
  await cloud.sleep(100);
  const euros = Math.round(price * (100 - customer.discount)) / 100;
  return `${customer.name} paid ${euros} EUR. ${left} left.`;
}
