// A made-up payment service. The tests call it in memory, and `node payment-service.mjs` serves it.
import { createHmac } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

export const SECRETS = { PAY_KEY: 'made-up-api-key', PAY_WEBHOOK_KEY: 'made-up-webhook-key' };

/** The card `declined` is refused immediately, and the payment of `bouncing` fails later. */
export function paymentService(onPayment = () => {}) {
  const ledger = { payments: [], refunds: [] };
  const answers = new Map();
  function act(path, { card, payment, ...rest }) {
    if (path === '/refunds') {
      const refund = { id: `re_${ledger.refunds.length + 1}`, payment };
      ledger.refunds.push(refund);
      return [201, refund];
    }
    if (card === 'declined') return [402, {}];
    const status = card === 'bouncing' ? 'failed' : 'succeeded';
    const made = { id: `pay_${ledger.payments.length + 1}`, ...rest, status };
    ledger.payments.push(made);
    onPayment(made);
    return [201, { id: made.id }];
  }
  async function answer(request) {
    if (request.headers.get('authorization') !== `Bearer ${SECRETS.PAY_KEY}`)
      return Response.json({}, { status: 401 });
    const [key, body] = [request.headers.get('idempotency-key'), await request.json()];
    if (!answers.has(key)) answers.set(key, act(new URL(request.url).pathname, body));
    const [status, content] = answers.get(key);
    return Response.json(content, { status });
  }
  return { ledger, answer };
}

/** The request with which the service reports a payment. */
export function reportOf(payment) {
  const body = JSON.stringify(payment);
  const signature = createHmac('sha256', SECRETS.PAY_WEBHOOK_KEY).update(body).digest('hex');
  const headers = { 'content-type': 'application/json', 'x-signature': signature };
  return { method: 'POST', headers, body };
}

/** Reports each payment until the shop has taken the report. `GET` shows the ledger. */
export function serve(port, webhookUrl) {
  async function report(payment) {
    const response = await fetch(webhookUrl(), reportOf(payment)).catch(() => undefined);
    if (!response?.ok) setTimeout(report, 1_000, payment).unref();
  }
  const { ledger, answer } = paymentService(report);
  return createServer(async (incoming, outgoing) => {
    const { method, url, headers } = incoming;
    try {
      const init = { method, headers, body: await text(incoming) };
      const response =
        method === 'POST'
          ? await answer(new Request(`http://pay${url}`, init))
          : Response.json(ledger);
      outgoing.writeHead(response.status, [...response.headers]).end(await response.text());
    } catch {
      outgoing.writeHead(400).end();
    }
  }).listen(port, '127.0.0.1');
}

if (process.argv[1]?.endsWith('payment-service.mjs'))
  serve(4700, () => 'http://127.0.0.1:4601/webhooks/payment');
