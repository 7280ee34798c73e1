export class Log {
  // Stamp first, then send count with every
  // message. It must survive a restart.
  count = 0;
  // Only for messages from your own services.
  onMessage(header: number | string) {
    const sent = Number(header);
    if (Number.isSafeInteger(sent))
      this.count = Math.max(this.count, sent);
  }
  stamp(text: string) {
    const count = ++this.count; // sort by this
    return { text, count, time: Date.now() };
  }
}
