// Polls the made-up bank, which confirms at the second check. The run is suspended in between.
import type { Payment } from '../lib/order.ts';

export default function checkPayment(payment: Payment): Payment {
  const checks = payment.checks + 1;
  return { ...payment, checks, pending: checks < 2 };
}
