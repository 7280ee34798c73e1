// The page that the benchmark of the figure looks at: five nodes that always have `?balls=` messages each on their
// way, in the figure of a lesson; with `?plain`, as many plain tokens instead, moved by a loop that does nothing else;
// with `?idle`, a loop that does nothing at all. No part of the lab.
import { createRoot } from 'react-dom/client';
import { Figure } from '#/figure';
import { frames, Player } from '#/player';
import '#/ui/global.css';
import { busy, busyModule } from '../../figure/busy.fixture';

declare global {
  interface Window {
    busy: { play(): void; pause(): void; inFlight(): number };
  }
}

const asked = new URLSearchParams(location.search);
const balls = Number(asked.get('balls') ?? 8);
const root = document.getElementById('root') as HTMLElement;

function figure(): void {
  const player = new Player({ scenario: busy, module: busyModule(balls), ticker: frames });
  createRoot(root).render(<Figure run={player} />);
  window.busy = {
    play: () => player.play(),
    pause: () => player.pause(),
    inFlight: () => player.view().messages.length,
  };
}

/** As many groups, each a path with a label, as the figure moves: what drawing alone costs. */
function plain(): void {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('viewBox', '0 0 640 400');
  const groups = Array.from({ length: balls * 5 }, () => {
    const group = document.createElementNS(svg.namespaceURI, 'g') as SVGGElement;
    group.innerHTML = '<path d="M-20 -10h40v20h-40z" fill="white" stroke="black"/><text>PING</text>';
    svg.append(group);
    return group;
  });
  root.append(svg);
  let handle = 0;
  const frame = (now: number) => {
    groups.forEach((group, i) => {
      const share = (now / 2_000 + i / 7) % 1;
      group.style.transform = `translate(${(20 + share * 600).toFixed(1)}px,${((i * 37) % 400).toFixed(1)}px)`;
    });
    handle = requestAnimationFrame(frame);
  };
  window.busy = {
    play: () => {
      handle = requestAnimationFrame(frame);
    },
    pause: () => cancelAnimationFrame(handle),
    inFlight: () => groups.length,
  };
}

function idle(): void {
  let handle = 0;
  const frame = () => {
    handle = requestAnimationFrame(frame);
  };
  window.busy = { play: frame, pause: () => cancelAnimationFrame(handle), inFlight: () => 0 };
}

if (asked.has('idle')) idle();
else if (asked.has('plain')) plain();
else figure();
