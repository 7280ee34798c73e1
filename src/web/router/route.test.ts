import { describe, expect, it } from 'vitest';
import { canonicalAddress, hrefTo, matchRoute } from './route';

describe('matchRoute', () => {
  it('matches each kind of page', () => {
    expect(matchRoute('')).toEqual({ page: 'home' });
    expect(matchRoute('course/')).toEqual({ page: 'course' });
    expect(matchRoute('learn/neither/')).toEqual({ page: 'lesson', slug: 'neither' });
    expect(matchRoute('lab/')).toEqual({ page: 'lab' });
    expect(matchRoute('embed/rpc-charge/')).toEqual({ page: 'embed', scenario: 'rpc-charge' });
  });

  it.each(['learn/', 'learn/Neither/', 'learn/a/b/', 'lab', 'embed/../', 'learn/..%2f/', 'x'])(
    'does not match %s',
    (path) => {
      expect(matchRoute(path)).toEqual({ page: 'notFound' });
    },
  );
});

describe('canonicalAddress', () => {
  it.each([
    ['learn/neither', 'learn/neither/'],
    ['lab/index.html', 'lab/'],
    ['index.html', ''],
    ['learn/cap.', 'learn/cap/'],
    ['learn/cap./', 'learn/cap/'],
    ['learn/cap/).', 'learn/cap/'],
    ['learn/cap/%E2%80%9D,', 'learn/cap/'],
    ['learn/cap//', 'learn/cap/'],
    ['learn/cap.html.', 'learn/cap/'],
    ['Learn/CAP.HTM#the-quiz', 'learn/cap/#the-quiz'],
    ['practice/Lamport-Stamps/?case=1.2.7.', 'practice/lamport-stamps/?case=1.2.7'],
    ['learn/cap/?goal=short-cut%3E', 'learn/cap/?goal=short-cut'],
    ['puzzles/', 'practice/#puzzles'],
    ['puzzles?topic=clocks#list', 'practice/?topic=clocks#puzzles'],
    ['embed/puzzle/#pay-twice!', 'embed/puzzle/#pay-twice'],
    ['learn', 'course/'],
    ['learn/?a=1', 'course/?a=1'],
    ['//other.example/index.html', 'other.example/'],
  ])('takes %s for %s, and then leaves it', (address, meant) => {
    expect([canonicalAddress(address), canonicalAddress(meant)]).toEqual([meant, meant]);
  });

  it.each([
    'missing',
    'learn/a/B',
    'lab/#s=v2.aB-_',
    'lab/#scenario=a&move=setting+order+%22lifo%22',
    'assignment/#lessons=cap&title=Why%20(not)?',
  ])('leaves %s unchanged', (address) => {
    expect(canonicalAddress(address)).toBe(address);
  });
});

describe('hrefTo', () => {
  it.each([
    ['', '/', './'],
    ['', '/lab/', './lab/'],
    ['lab/', '/', '../'],
    ['learn/neither/', '/lab/#s=v2.x', '../../lab/#s=v2.x'],
    ['learn/neither/', '/learn/cap/', '../../learn/cap/'],
    ['deep/and/missing', '/', '../../'],
  ])('from %s to %s is %s', (from, to, href) => {
    expect(hrefTo(from, to)).toBe(href);
    const base = 'http://host/some/base/';
    expect(new URL(href, base + from).href).toBe(base + to.slice(1));
  });
});
