const PAYMENTS =
  'https://payments.example/charges';
type Order = { key: string; body: string };
// ---cut---
// Save the key before the first try. Retry
// only if Payments checks keys.
export async function pay(order: Order) {
  const start = performance.now();
  const reply = await fetch(PAYMENTS, {
    method: 'POST',
    headers: { 'Idempotency-Key': order.key },
    body: order.body,
    redirect: 'manual', // a login page, say
    signal: AbortSignal.timeout(1000),
  }).catch(() => null);
  // An unread body can hold the connection.
  await reply?.body?.cancel().catch(() => {});
  const status = reply?.status ?? 'no reply';
  const ms = performance.now() - start;
  console.info({ key: order.key, status, ms });
  // In this API, only these two are final.
  if (status === 201) return 'paid';
  if (status === 402) return 'declined';
  return 'unknown'; // Also 202, 409 and 5xx.
}
