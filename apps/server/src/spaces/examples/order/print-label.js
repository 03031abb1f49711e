// Runs once for each parcel.
export default function printLabel(item) {
  return `${item.count} × ${item.name}`;
}
