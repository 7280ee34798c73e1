import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { findFreePort, HOST, type Scope } from './scope';

export interface TcpProxy {
  readonly port: number;
  /** Breaks all connections, and from now on each one that sends `marker`. By default, that is every one. */
  cut(marker?: string): void;
  /** While on, requests arrive, but a connection breaks as soon as the server replies. */
  dropReplies(isOn: boolean): void;
  /** Holds back all requests, and keeps their connections open. Returns a function that delivers them. */
  stall(): () => void;
}

/** Starts a TCP proxy to a loopback port. */
export async function startProxy(scope: Scope, targetPort: number): Promise<TcpProxy> {
  const sockets = new Set<Socket>();
  let blockedMarker: string | undefined;
  let isDroppingReplies = false;
  let heldWrites: (() => void)[] | undefined;
  const server = createServer((caller) => {
    const target = connect(targetPort, HOST);
    const forward = (from: Socket, to: Socket, isBlocked: (data: Buffer) => boolean) => {
      sockets.add(from.setNoDelay());
      from.on('data', (data) => {
        if (isBlocked(data)) from.destroy();
        else if (heldWrites && from === caller) heldWrites.push(() => to.write(data));
        else to.write(data);
      });
      from.on('error', () => to.destroy());
      from.on('close', () => {
        sockets.delete(from);
        to.destroySoon();
      });
    };
    forward(caller, target, (data) => blockedMarker !== undefined && data.includes(blockedMarker));
    forward(target, caller, () => isDroppingReplies);
  });
  const cut = (marker = '') => {
    blockedMarker = marker;
    for (const socket of sockets) socket.destroy();
  };
  const port = await findFreePort();
  await once(server.listen(port, HOST), 'listening');
  scope.defer(() => {
    server.close();
    cut();
  });
  return {
    port,
    cut,
    dropReplies(isOn) {
      isDroppingReplies = isOn;
    },
    stall() {
      heldWrites ??= [];
      return () => {
        for (const write of heldWrites ?? []) write();
        heldWrites = undefined;
      };
    },
  };
}
