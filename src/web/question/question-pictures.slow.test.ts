import { expect, it } from 'vitest';
import { getTwinQuestion } from '#/course/grading/choices';
import { listQuestions } from '#/course/list-questions';
import { loadRawContent } from '#/course/node/load-content';
import { lessonData } from '#/course/schema/lesson';
import { getScene } from '#/engine/presentation/scenes';
import { loadProtocol } from '#/protocols/load-protocol';
import type { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { createQuestionPlayer } from './create-question-player';

const lessons = (await loadRawContent()).lessons.map(({ data }) => lessonData.parse(data));

const listBalloons = (player: Player, scene = player.scene) =>
  scene
    .draw(player.sceneRun('wide'))
    .flatMap((mark) => (mark.type === 'token' && mark.tail ? `${mark.text}` : []));

it('shows only balloons about the present while any question waits for its answer', async () => {
  const shown: Record<string, string> = {};
  const hidden: Record<string, string> = {};
  for (const lesson of lessons) {
    const module = await loadProtocol(lesson.scenario.protocol);
    const questions = listQuestions(lesson).flatMap((question) => [
      question,
      ...((question.kind === 'predict' && [getTwinQuestion(question)]) || []),
    ]);
    for (const question of questions) {
      if (!question || !('variant' in question || 'stops' in question)) continue;
      const { variant, pauseBefore } =
        'stops' in question ? { ...question.stops[0], pauseBefore: undefined } : question;
      if (!variant) continue;
      const scenario = { ...lesson.scenario, scene: question.scene ?? lesson.scenario.scene };
      const player = createQuestionPlayer(
        { scenario, module, ticker: new ManualTicker() },
        variant,
        pauseBefore,
      );
      const balloons = listBalloons(player);
      const others = listBalloons(player, getScene(scenario, module)).filter(
        (text) => !balloons.includes(text),
      );
      const name = `${scenario.name}/${question.id}`;
      if (balloons.length > 0) shown[name] = balloons.join(' | ');
      if (others.length > 0) hidden[name] = others.join(' | ');
    }
  }
  // Read each new line: a balloon that is shown must be about a request that is still open, or about a node's state.
  expect({ shown, hidden }).toMatchInlineSnapshot(`
    {
      "hidden": {
        "cap/balance": "2 of 3 agreed",
        "cap/balance-twin": "2 of 3 agreed",
        "crdts/add-meets-delete": "Sam added cheese",
        "crdts/two-tags": "Kim added ham | Sam added ham",
        "pacelc/slow-copy-twin": "Didn’t wait",
        "paxos/second-booking": "My seat",
        "transport-is-free/lost-push": "nearby",
        "transport-is-free/lost-push-twin": "on its way",
        "two-phase-commit/participant-restarts": "Booked",
        "two-phase-commit/participant-restarts-twin": "Sold out",
      },
      "shown": {
        "isolation/guarded-cooks": "Who is on duty?",
        "isolation/guarded-cooks-twin": "Who is on duty?",
        "job-queues/heartbeats-cut-off": "I see no job",
        "job-queues/heartbeats-cut-off-twin": "I see no job",
        "logs-and-consumers/large-batches": "committed 0",
        "logs-and-consumers/small-batches": "committed 4",
        "logs-and-consumers/small-batches-twin": "committed 3",
        "network-is-secure/exact-copy": "1 pizza",
        "network-is-secure/mac-only": "1 pizza",
        "pacelc/slow-copy": "1 of 3 stored",
        "paxos/duel": "It’s free | Is it free?",
        "paxos/early-prepare": "Is it free?",
        "paxos/what-bob-knows": "Is it free?",
        "sagas/crash-without-log": "Book the flight",
        "sagas/crash-without-log-twin": "Book the hotel",
        "split-brain/follower-asked-first": "I need a vote",
        "two-phase-commit/lost-vote": "Waiting…",
        "two-phase-commit/lost-vote-twin": "Waiting… | Waiting…",
        "two-phase-commit/participant-restarts": "Waiting…",
        "two-phase-commit/participant-restarts-twin": "Waiting…",
      },
    }
  `);
});
