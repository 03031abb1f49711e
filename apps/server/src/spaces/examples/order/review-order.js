// Skipped for small orders.
export default function reviewOrder(total) {
  return total > 2000 ? { ok: false, message: 'Orders above 2000 need a contract.' } : { ok: true };
}
