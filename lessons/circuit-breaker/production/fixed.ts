export async function pay(request: Request) {
  const reply = await fetch(request, {
    redirect: 'error', // a login page, say
    signal: AbortSignal.timeout(500),
  });
  const { status } = reply;
  if (status >= 500 || status === 429) {
    await reply.body?.cancel();
    throw new Error(`Payments: ${status}`);
  }
  return reply; // also for a declined card
}
