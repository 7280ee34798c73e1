type Draft = { id: string; text: string };
// ---cut---
// Save the draft and its ID before you send.
// The server must post each ID only once, and
// give every repeat the same yes or no.
export async function send(draft: Draft) {
  const url = `/comments/${draft.id}`;
  const reply = await fetch(url, {
    method: 'PUT',
    body: draft.text,
    redirect: 'manual', // a login page, say
    signal: AbortSignal.timeout(5000),
  }).catch(() => null);
  // An unread body can hold the connection.
  await reply?.body?.cancel().catch(() => {});
  // In this API, only these are final.
  if (reply?.status === 201) return 'sent';
  if (reply?.status === 204) return 'sent';
  if (reply?.status === 422) return 'refused';
  return 'sending'; // Retry, with backoff.
}
