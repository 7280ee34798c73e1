/**
 * For those who go by key: from a part of the text straight to its run in the figure. On the way there with Tab the page
 * would scroll past other sections, and each would bring its own run.
 */

export function ToFigure({ show }: { show: () => void }) {
  function go(): void {
    show();
    // The figure is drawn anew for its new run.
    requestAnimationFrame(() => {
      document.querySelector<HTMLElement>('[data-lesson-figure] [data-part=play] button')?.focus();
    });
  }
  return (
    <button type="button" className="skip-link" onClick={go}>
      Go to the figure
    </button>
  );
}
