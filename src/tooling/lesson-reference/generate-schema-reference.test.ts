import { expect, it } from 'vitest';
import { generateSchemaReference } from './generate-schema-reference';

const exampleSchemaSource = `
/** A cat, of any age. */
const cat = z.strictObject({
  /** The cat's name. */
  name,
  lives: z.optional(z.int().check(z.maximum(9))),
});
/** A short name. */
const name = z.string();
`;

it('lists each field with its type and comment', () => {
  expect(generateSchemaReference([exampleSchemaSource], ['cat'], {})).toBe(
    [
      '## cat',
      'A cat, of any age.',
      "- `name`: [name](#name). The cat's name.\n- `lives` (optional): a whole number, at most 9.",
      '## name',
      'A short name.',
      'Text.',
    ].join('\n\n'),
  );
});

it('lists the alternatives in an object, with the limits that a helper sets', () => {
  const source = `
    const text = (max) => z.string().check(z.maxLength(max));
    const byKind = { cat: z.strictObject({ name: text(12) }) };
    const pet = z.union(Object.values(byKind));`;
  expect(generateSchemaReference([source], ['pet'], {})).toContain('`name`: text, at most 12 characters.');
});

it('throws if two schemas would share a section', () => {
  const sources = ['const id = z.int(), cat = z.array(id);', 'const id = z.string(), dog = z.array(id);'];
  expect(() => generateSchemaReference(sources, ['cat', 'dog'], {})).toThrow('Two schemas are called id');
});

it('throws for constructs that it cannot describe', () => {
  expect(() => generateSchemaReference(['const cat = z.cat();'], ['cat'], {})).toThrow(
    'does not support z.cat',
  );
  expect(() => generateSchemaReference(['const cat = z.enum(names);'], ['cat'], {})).toThrow(
    'cannot resolve names',
  );
  expect(() => generateSchemaReference(['const cat = z.array(dog);'], ['cat'], {})).toThrow('the schema dog');
});
