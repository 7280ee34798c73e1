import { type Plugin, parseSync, Visitor } from 'vite';

/**
 * Empties the `scenes` of every protocol module, so that the bundler drops their code. For workers, which run
 * protocols and never draw them.
 */
export function omitScenes(): Plugin {
  return {
    name: 'faultline:omit-scenes',
    transform: {
      filter: { id: /\/src\/protocols\//, code: 'scenes: {' },
      handler(code, id) {
        const values: { start: number; end: number }[] = [];
        new Visitor({
          Property({ key, value }) {
            if (key.type === 'Identifier' && key.name === 'scenes') values.push(value);
          },
        }).visit(parseSync(id, code).program);
        return values.reduceRight(
          (rest, { start, end }) => `${rest.slice(0, start)}{}${rest.slice(end)}`,
          code,
        );
      },
    },
  };
}
