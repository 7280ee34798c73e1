// The page for the figure benchmark: five nodes with `?tokens=` messages each in flight. `?plain` moves as
// many plain SVG tokens instead, and `?idle` runs an empty frame loop.
import { createRoot } from 'react-dom/client';
import { Figure } from '#/figure';
import { animationTicker, Player } from '#/player';
import '#/ui/global.css';
import { busyScenario, createBusyModule } from '../../figure/busy-scenario.fixture';

declare global {
  interface Window {
    busy: { play(): void; pause(): void; inFlight(): number };
  }
}

const query = new URLSearchParams(location.search);
const tokens = Number(query.get('tokens') ?? 8);
const root = document.getElementById('root') as HTMLElement;

function startFigure(): void {
  const player = new Player({
    scenario: busyScenario,
    module: createBusyModule(tokens),
    ticker: animationTicker,
  });
  createRoot(root).render(<Figure run={player} />);
  window.busy = {
    play: () => player.play(),
    pause: () => player.pause(),
    inFlight: () => player.view().messages.length,
  };
}

/** Moves as many SVG groups as the figure does, to measure the cost of drawing alone. */
function startPlainTokens(): void {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('viewBox', '0 0 640 400');
  const groups = Array.from({ length: tokens * 5 }, () => {
    const group = document.createElementNS(svg.namespaceURI, 'g') as SVGGElement;
    group.innerHTML = '<path d="M-20 -10h40v20h-40z" fill="white" stroke="black"/><text>PING</text>';
    svg.append(group);
    return group;
  });
  root.append(svg);
  let handle = 0;
  const frame = (now: number) => {
    groups.forEach((group, i) => {
      const progress = (now / 2_000 + i / 7) % 1;
      group.style.transform = `translate(${(20 + progress * 600).toFixed(1)}px,${((i * 37) % 400).toFixed(1)}px)`;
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

function startIdleLoop(): void {
  let handle = 0;
  const frame = () => {
    handle = requestAnimationFrame(frame);
  };
  window.busy = { play: frame, pause: () => cancelAnimationFrame(handle), inFlight: () => 0 };
}

if (query.has('idle')) startIdleLoop();
else if (query.has('plain')) startPlainTokens();
else startFigure();
