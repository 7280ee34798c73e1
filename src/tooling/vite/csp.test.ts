import { describe, expect, it } from 'vitest';
import { createPolicy, findCspViolation } from './csp';

describe('createPolicy', () => {
  it('allows inline scripts only by hash', () => {
    const text = createPolicy(['alert(1)']);
    expect(text).toContain("script-src 'self' 'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI='");
    expect(text).not.toContain('unsafe');
    expect(createPolicy([])).toContain("script-src 'self';");
  });
});

describe('findCspViolation', () => {
  it.each([
    '<p style="color:red">',
    '<p class="a"\n style = "x">',
    '<b onclick="go()">',
    '<style>p{}</style>',
  ])('finds %s', (html) => {
    expect(findCspViolation(`<main>${html}</main>`)).toBeDefined();
  });

  it('ignores text that only mentions styles', () => {
    expect(findCspViolation('<p class="style">style="x" is onclick=</p>')).toBeUndefined();
  });
});
