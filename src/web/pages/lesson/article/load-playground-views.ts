/** Loads a lesson's playground with the components that show it. Resolves to null if the lesson has none. */
export async function loadPlaygroundViews(slug: string) {
  const [playground, { PlaygroundFrame, PlaygroundStill }] = await Promise.all([
    import('#/web/pages/playground/load-playground').then(({ loadPlayground }) => loadPlayground(slug)),
    import('./LoadedPlayground'),
  ]);
  return playground && { playground, PlaygroundFrame, PlaygroundStill };
}

export type PlaygroundViews = NonNullable<Awaited<ReturnType<typeof loadPlaygroundViews>>>;
