// The last node of the sub-DAG, so its result is that of the node "ship".
export default function notifyCustomer(labels, payment) {
  const { customer, amount, checks } = payment;
  const parcels = labels.length === 1 ? '1 parcel' : `${labels.length} parcels`;
  return `${customer} gets ${parcels}. Paid ${amount}, confirmed at check ${checks}.`;
}
