/**
 * A skip link to this section's run in the figure. Tabbing there would scroll past other sections, and each
 * would switch the run.
 */

export function SkipToFigure({ show }: { show: () => void }) {
  function focusFigure(): void {
    show();
    // The figure remounts for the new run.
    requestAnimationFrame(() => {
      document.querySelector<HTMLElement>('[data-lesson-figure] [data-part=play] button')?.focus();
    });
  }
  return (
    <button type="button" className="skip-link" onClick={focusFigure}>
      Go to the figure
    </button>
  );
}
