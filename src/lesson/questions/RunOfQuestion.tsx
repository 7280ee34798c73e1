/**
 * The run a question was about, in the lesson's figure: played once the answer stands, or asked for by a press. Where the
 * answer would be right in another run, a switch over the figure shows that one.
 */

import { useEffect, useMemo, useState } from 'react';
import type { Player } from '#/player';
import type { Variant } from '#/scenario/schema/scenario';
import { Button, PlayIcon, RadioGroup } from '#/ui';
import { useLesson } from '../page/LessonContext';
import { useTurn } from '../page/use-turn';
import card from '../parts/Card.module.css';
import { stillPreferred } from '../parts/telling';
import { createPlayer } from '../players/use-player';

export interface RunOfQuestionProps {
  variant: Variant;
  /** Of the lesson's, where it is not in the lesson's own world. */
  stage?: string | undefined;
  /** It is played at once. */
  opened?: boolean | undefined;
  summary?: string | undefined;
  /** The run in which the answer would be right, and what is different in it, as a clause. */
  other?: { readonly variant: Variant; readonly differs: string } | undefined;
}

type Which = 'this' | 'other';

export function RunOfQuestion({
  variant,
  stage,
  opened = false,
  summary = 'Watch the run',
  other,
}: RunOfQuestionProps) {
  const { labOn } = useLesson();
  const [which, setWhich] = useState<Which | null>(opened ? 'this' : null);
  const [players] = useState(() => new Map<Which, Player>());
  const turn = useMemo(() => {
    if (which === null) return null;
    const { scenario, module } = labOn(stage);
    const world = which === 'other' && other ? other.variant : variant;
    const player =
      players.get(which) ?? createPlayer({ scenario, module, variant: world, opening: { atUs: 0 } });
    players.set(which, player);
    const instead = other && <WhichRun which={which} differs={other.differs} onChoose={setWhich} />;
    return { player, label: 'The run of the question', instead };
  }, [which, players, labOn, stage, variant, other]);
  const { ref, show } = useTurn(turn);

  // biome-ignore lint/correctness/useExhaustiveDependencies: it is shown and played when it is chosen, and not again.
  useEffect(() => {
    if (!turn) return;
    show();
    if (stillPreferred()) turn.player.seek(turn.player.film().end);
    else turn.player.play();
  }, [which]);

  return (
    <div ref={ref} className={card.interactive}>
      {which === null && (
        <Button icon={<PlayIcon size={18} />} onClick={() => setWhich('this')}>
          {summary}
        </Button>
      )}
    </div>
  );
}

interface WhichRunProps {
  which: Which;
  differs: string;
  onChoose: (which: Which) => void;
}

function WhichRun({ which, differs, onChoose }: WhichRunProps) {
  return (
    <div className={card.which} data-part="instead">
      <RadioGroup
        variant="segmented"
        legend="Which run?"
        value={which}
        options={[
          { value: 'this', label: 'What happens' },
          { value: 'other', label: `You’re right if ${differs}` },
        ]}
        onChange={onChoose}
      />
    </div>
  );
}
