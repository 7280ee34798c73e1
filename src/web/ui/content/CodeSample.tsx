/** A few lines of JavaScript, with its strings and a few keywords coloured. Lessons are highlighted by the build. */
export function CodeSample({ source }: { source: string }) {
  return (
    <pre translate="no">
      {source.split(/('[\w ]+'|\b(?:if|return|true)\b)/).map((text, i) =>
        i % 2 === 0 ? (
          text
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered.
          <span key={i} className={text.startsWith("'") ? 'hljs-string' : 'hljs-keyword'}>
            {text}
          </span>
        ),
      )}
    </pre>
  );
}
