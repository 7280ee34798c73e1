type Order = { version: number };
// ---cut---
export function reply(
  order: Order,
  sent: Headers, // of the request
) {
  // Every change must increase the version.
  const tag = `"${order.version}"`;
  const headers = {
    ETag: `W/${tag}`,
    // Keep a copy, but ask before using it.
    'Cache-Control': 'private, no-cache',
  };
  if (sent.get('If-None-Match')?.includes(tag))
    return new Response(null, {
      status: 304,
      headers,
    });
  return Response.json(order, { headers });
}
