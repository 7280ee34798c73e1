interface Charge { amount: number; key: string }
enum Kind { Charge = 'charge', Ack = 'ack' }
class Shop {
  #waiting = new Map<string, () => void>();
  constructor(private readonly bank: string) {}
  pay(amount: number): Promise<void> {
    const n = (node.disk.get('n') ?? 0) + 1; node.disk.set('n', n);
    const c: Charge = { amount, key: node.id + n };
    return new Promise<void>(done => {
      const go = () => node.send(this.bank, Kind.Charge, c);
      const t = setInterval(go, 250); go();
      this.#waiting.set(c.key, () => { clearInterval(t); done(); });
    });
  }
  ack(key: string) { this.#waiting.get(key)?.(); }
}
const shop = new Shop('bank');
node.on('pay', ({ amount }) => shop.pay(amount));
node.on(Kind.Ack, (key: string) => shop.ack(key));
node.on(Kind.Charge, (c: Charge, from: string) => {
  if (!ledger.list().some((x: Charge) => x.key === c.key)) ledger.charge(c);
  node.send(from, Kind.Ack, c.key);
});
