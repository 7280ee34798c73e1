// If this throws, the card may still have
// been charged.
export async function pay(request: Request) {
  const reply = await fetch(request, {
    redirect: 'manual', // a login page, say
    signal: AbortSignal.timeout(500),
  });
  // Read it here, so that a slow body counts.
  const body = await reply.text();
  const { ok, status } = reply;
  // A declined card is no failure. 429 is.
  const refused = status >= 400 && status < 500;
  if (status === 429 || !(ok || refused))
    throw new Error(`Payments: ${status}`);
  return { status, body };
}
