import { attachUnits } from '#/web/ui';

/** Renders a task's text, in which `**` encloses a control's name and `*` an option's. */
export function TaskText({ text }: { text: string }) {
  return [...text.matchAll(/\*\*(.+?)\*\*|\*(.+?)\*|\*|[^*]+/g)].map((match) => {
    const [plain, control, option] = match;
    if (control) {
      // A browser's translation leaves the attribute alone.
      return (
        <strong key={match.index} data-control-name={control}>
          {control}
        </strong>
      );
    }
    return option ? <em key={match.index}>{attachUnits(option)}</em> : attachUnits(plain);
  });
}
