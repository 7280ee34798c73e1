/** The drawn things that the painter moves between two drawings, by name: React hands them in, and nobody searches the page. */

export class ElementRegistry {
  private readonly drawn = new Map<string, SVGElement>();
  private readonly refs = new Map<string, (element: SVGElement | null) => void>();

  /** The same function for the same name, so that React calls it only when the thing comes or goes. */
  readonly ref = (name: string): ((element: SVGElement | null) => void) => {
    const known = this.refs.get(name);
    if (known) return known;
    const ref = (element: SVGElement | null) => {
      if (element) this.drawn.set(name, element);
      else this.drawn.delete(name);
    };
    this.refs.set(name, ref);
    return ref;
  };

  get(name: string): SVGElement | undefined {
    return this.drawn.get(name);
  }
}

export const getTimerKey = (node: string, name: string): string => `timer ${node} ${name}`;
export const getClockKey = (node: string): string => `clock ${node}`;
export const getLinkKey = (key: string): string => `link ${key}`;
