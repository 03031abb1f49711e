// Repeats while the payment is pending. Each round gets the result of the one before.
export default function checkPayment(payment) {
  const checks = payment.checks + 1;
  return { ...payment, checks, pending: checks < 3 };
}
