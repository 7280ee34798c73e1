import { describe, expect, it } from 'vitest';
import { componentReference, formatComponentReference } from './component-reference';
import { mdxComponents } from './mdx-components';

/** Props that the examples may omit. */
const optionalProps = [
  'Statement.isExtra',
  'Still.at',
  'Snippet.children',
  'Snippet.evidence',
  'Snippet.hasNotes',
];

describe('component reference', () => {
  it('covers every component and matches lessons/COMPONENTS.md', async () => {
    expect(componentReference.map((component) => component.name).sort()).toEqual(
      Object.keys(mdxComponents).sort(),
    );
    await expect(formatComponentReference()).toMatchFileSnapshot('../../../../lessons/COMPONENTS.md');
  });

  it('has an example for each component that uses its required props', () => {
    for (const { name, props, example } of componentReference) {
      expect(example).toContain(`<${name}`);
      for (const prop of props) {
        if (optionalProps.includes(`${name}.${prop.name}`)) continue;
        expect(example).toContain(prop.name === 'children' ? `</${name}>` : `${prop.name}="`);
      }
    }
  });
});
