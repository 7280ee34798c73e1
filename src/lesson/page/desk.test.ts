// Which run the one figure shows, when the page is scrolled and when somebody asks for one.
import { describe, expect, it } from 'vitest';
import { Desk, type Turn } from './desk';

const turn = (label: string): Turn => ({ label, player: { pause: () => {} } }) as unknown as Turn;

/** A page with the story at 100 and a grid at 300, in a window whose middle is at 325. */
function page() {
  const desk = new Desk(turn('opening'));
  let scrolled = 0;
  const at = (top: number) =>
    ({ getBoundingClientRect: () => ({ top: top - scrolled }) }) as unknown as Element;
  desk.offer('story', at(100), turn('story'));
  desk.offer('grid', at(300), turn('grid'));
  const scroll = (by: number) => {
    scrolled += by;
    desk.passed(325);
  };
  return { desk, scroll, shown: () => desk.current().id };
}

describe('the desk of a lesson', () => {
  it('passes over a text that is hidden', () => {
    const { desk, scroll, shown } = page();
    const hidden = { getBoundingClientRect: () => ({ top: 0 }), checkVisibility: () => false };
    desk.offer('question', hidden as unknown as Element, turn('question'));
    scroll(400);
    expect(shown()).toBe('grid');
  });

  it('shows the run whose text has last passed the middle', () => {
    const { scroll, shown } = page();
    scroll(-200);
    expect(shown()).toBe('story');
    scroll(200);
    expect(shown()).toBe('grid');
  });

  it('keeps a run that somebody asked for until they read on', () => {
    const { desk, scroll, shown } = page();
    desk.show('story');
    scroll(20);
    expect(shown()).toBe('story');
    scroll(200);
    expect(shown()).toBe('grid');
  });

  it('changes nothing while somebody is at the figure', () => {
    const { desk, scroll, shown } = page();
    desk.isHeld = () => true;
    scroll(20);
    expect(shown()).toBe('opening');
  });
});
