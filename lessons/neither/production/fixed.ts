export async function charge(request: Request) {
  const reply = await fetch(request, {
    redirect: 'manual', // a login page, say
    signal: AbortSignal.timeout(5000),
  }).catch(() => null);
  // An unread body can hold the connection.
  await reply?.body?.cancel().catch(() => {});
  // In this API, only these two are final.
  if (reply?.status === 201) return 'charged';
  if (reply?.status === 402) return 'failed';
  // Don't retry. Show "pending", and look
  // the charge up.
  return 'unknown';
}
