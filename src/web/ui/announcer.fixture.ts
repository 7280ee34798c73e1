import { act } from 'react';
import { onTestFinished, vi } from 'vitest';
import { installAnnouncer } from './announcer';

/** Installs the announcer and fake timeouts for one test. Returns a function that returns the next message, or ''. */
export function listenToAnnouncer(): () => string {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const uninstall = installAnnouncer();
  const region = document.getElementById('announcer') as HTMLElement;
  onTestFinished(() => {
    uninstall();
    vi.useRealTimers();
  });
  return () => {
    region.replaceChildren();
    act(() => void vi.advanceTimersByTime(200));
    return region.textContent.replaceAll('\u00a0', ' ');
  };
}
