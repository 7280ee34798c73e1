/** The bands at the top of a frame, which state the goal and then the verdict. */

import { type ReactNode, useState } from 'react';
import type { Puzzle } from '#/course/schema/puzzle';
import { stripTerms, type TermDefinitions } from '#/course/term-markup';
import { cx, IconButton, InfoIcon } from '#/web/ui';
import type { BriefPanelProps, PuzzlePanelProps } from '../puzzle-panel-props';
import styles from './PuzzleFrame.module.css';
import { isVerdictInBand, type ResultLine, Verdict } from './ResultSentence';
import { Rules } from './Rules';

interface BandProps {
  puzzle: Pick<Puzzle, 'situation' | 'rules'>;
  definitions?: TermDefinitions | undefined;
  result: ResultLine;
  /** For rules that say what the system is. Others give way to any verdict but a miss. */
  keepsRules?: boolean;
  /** A list of goals, which follows the rules. */
  children?: ReactNode;
}

const hidesRules = ({ result, keepsRules }: BandProps) =>
  isVerdictInBand(result) && result.tone !== 'failure' && !keepsRules;

const getBandClass = (result: ResultLine) =>
  cx(styles.goal, isVerdictInBand(result) && styles.judged, result.isAway && styles.away);

const BandVerdict = ({ result }: Pick<BandProps, 'result'>) =>
  isVerdictInBand(result) && (
    <div className={styles.verdict} data-part="headline">
      <Verdict {...result} headline={result.isAway ? undefined : result.headline} />
    </div>
  );

/** Put before a band, it reserves the room of the band and the sentence, so that a verdict doesn't resize the stage. */
const BandSizer = ({
  puzzle,
  label,
  children,
}: Pick<BandProps, 'puzzle' | 'children'> & { label: string }) => (
  <div
    className={styles.sizer}
    aria-hidden="true"
    data-situation={stripTerms(puzzle.situation ?? '')}
    data-rules={stripTerms(puzzle.rules)}
    data-label={label}
  >
    {children}
  </div>
);

/** The band in an article, whose text has the title and the situation. */
function GoalBand(props: BandProps & { label: string; isSolved: boolean }) {
  const { puzzle, definitions, result, children } = props;
  return (
    <div className={cx(getBandClass(result), props.isSolved && styles.solved)} data-part="goal" tabIndex={-1}>
      <BandVerdict result={result} />
      <p data-part="rules" hidden={hidesRules(props)}>
        <span className={styles.label}>{props.label}</span>{' '}
        <strong>
          <Rules puzzle={puzzle} definitions={definitions} />
        </strong>
      </p>
      {children && <div hidden={hidesRules(props)}>{children}</div>}
    </div>
  );
}

interface TitleBandProps extends BandProps, Pick<PuzzlePanelProps, 'renderTitle'> {
  title: string;
}

/** The band of a frame that stands alone. */
export function TitleBand(props: TitleBandProps) {
  const { puzzle, definitions, result, children, renderTitle = (title) => <h3>{title}</h3> } = props;
  const [showsRules, setShowsRules] = useState(false);
  const { situation } = puzzle;
  const rules = <Rules puzzle={puzzle} definitions={definitions} />;
  return (
    <div className={getBandClass(result)} data-part="goal" tabIndex={-1}>
      {renderTitle(props.title)}
      <BandVerdict result={result} />
      <IconButton
        className={styles.rulesButton}
        label="Rules"
        icon={<InfoIcon size={20} />}
        aria-expanded={showsRules}
        onClick={() => setShowsRules(!showsRules)}
      />
      <p data-part="rules" hidden={hidesRules(props) && !showsRules}>
        <span className={cx(!showsRules && styles.situation)}>
          {situation ? <Rules puzzle={{ rules: situation }} definitions={definitions} /> : rules}
        </span>{' '}
        {situation && <strong>{rules}</strong>}
      </p>
      {children && <div hidden={hidesRules(props)}>{children}</div>}
    </div>
  );
}

interface PuzzleBandProps extends Omit<BandProps, 'puzzle' | 'definitions'> {
  panel: PuzzlePanelProps | BriefPanelProps;
  /** Stands before the rules in an article. */
  label?: string | undefined;
}

/** The band that suits a puzzle's page. */
export function PuzzleBand({ panel, label = 'Goal', ...rest }: PuzzleBandProps) {
  const { puzzle, definitions } = panel.loaded;
  const band = { ...rest, puzzle, definitions };
  return (
    <>
      <BandSizer puzzle={puzzle} label={label}>
        {rest.children}
      </BandSizer>
      {panel.isInArticle ? (
        <GoalBand {...band} label={label} isSolved={panel.saved.best !== null} />
      ) : (
        <TitleBand {...band} title={puzzle.title} renderTitle={panel.renderTitle} />
      )}
    </>
  );
}
