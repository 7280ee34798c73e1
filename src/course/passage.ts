/** The texts that the search can find. */

interface Place {
  /** The lesson that it belongs to, if any. */
  readonly slug: string | null;
  /** Where it is, from the site's root, such as `/learn/outbox/#in-production`. */
  readonly path: string;
  /** The heading of its section. Empty before the first heading. */
  readonly section: string;
}

/** A paragraph, caption, question, error message or piece of code. */
export interface Passage extends Place {
  /** The name of its page, unless that page is the lesson. */
  readonly title?: string;
  readonly text: string;
}

/** The passages of one section, as the browser downloads them. */
export interface Section extends Place {
  readonly texts: readonly string[];
  readonly errors?: readonly (readonly [system: string, message: string])[];
}
