/** Puts a result on the cards: the failures that lead to a problem, and what is wrong with a card. */

import type { CardError } from '#/engine/designs/compile-flow';
import type { CardPlace } from '#/engine/designs/program';
import type { Design } from '#/engine/designs/schema';
import type { Problem, SiteStory } from '#/engine/designs/verdict/problems';
import { capitalize, formatList } from '#/engine/text';
import { Mark } from '#/web/cards/Mark';
import { FAILURE_LABELS } from '#/web/cards/stage-words';
import { type Address, getAddressId, listCards } from '../../model/card-tree';
import type { CardNotes } from '../editor/CardList';
import type { Watch } from './ProblemList';

interface Annotations {
  readonly problem: Problem | undefined;
  readonly error: CardError | undefined;
  readonly onWatch: Watch;
}

export function createCardNotes(design: Design, { problem, error, onWatch }: Annotations) {
  const idsByFlow = new Map(
    design.flows.map(({ name }, flow) => [
      name,
      listCards(design, flow).map(({ address }) => getAddressId(address)),
    ]),
  );
  const getId = (place: SiteStory['site']['place'] | CardPlace | undefined) =>
    typeof place === 'object' && 'cardNumber' in place
      ? idsByFlow.get(place.flow)?.[place.cardNumber - 1]
      : undefined;

  function renderMark(id: string, isBefore: boolean) {
    const stories = (problem?.siteStories ?? []).filter(
      ({ site }) => getId(site.place) === id && (site.kind === 'crash') === isBefore,
    );
    const [first] = stories;
    if (!first) return null;
    const failures = formatList([...new Set(stories.map(({ site }) => FAILURE_LABELS[site.kind]))], 'or');
    return (
      <Mark isBefore={isBefore} onWatch={() => onWatch(first)}>
        {capitalize(failures)}
      </Mark>
    );
  }

  return (address: Address): CardNotes => {
    const id = getAddressId(address);
    return {
      problem: getId(error?.place) === id ? error?.problem : undefined,
      before: renderMark(id, true),
      after: renderMark(id, false),
    };
  };
}
