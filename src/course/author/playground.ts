import type { Playground } from '../playground/playground';

/** Checks a playground's types, among them that its steps ask only for its system's tags. */
export const definePlayground = <Tag extends string>(
  playground: Pick<Playground<Tag>, 'system'> & Omit<Playground<NoInfer<Tag>>, 'system'>,
): Playground => playground;
