import type { Reasons } from '#/course/results/check-reason.fixture';
import { getBallotReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';
import type { Mark } from '#/engine/contracts';

const isShownChosen = (marks: readonly Mark[], name: string) =>
  marks.some(({ alt }) => alt === `${name} is chosen`);

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getTexts } = run;
  const { getId, hasLostDisk } = run;
  const accepted = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'accepted'
      ? { node: item.node, event: item.event, ...(item.value as { n: number; value: string }) }
      : [],
  );
  const hasMajority = ({ n, value }: (typeof accepted)[number]) =>
    new Set(accepted.filter((other) => other.n === n && other.value === value).map(({ node }) => node)).size >
    1;
  const chosen = new Set(accepted.filter(hasMajority).map(({ value }) => value));
  const findWipe = (node: string) =>
    history.findLast((item) => item.type === 'crashed' && item.node === node && item.disk === 'lost');
  const wasTold = (node: string, name: string) =>
    history.some(
      (item) => item.type === 'completed' && item.node === node && item.observation.value === name,
    );
  const acceptors = ['S1', 'S2', 'S3'];
  const reasons: Reasons = {
    'A majority accepted “*”, so it is chosen, even though the proposers crashed.': (name) =>
      chosen.has(name) && ['ann', 'bob'].every(run.hasCrashed),
    '* crashed before learning the result.': (names) => splitList(names).every(run.hasCrashed),
    'Without the prepare phase, a proposer never asks what is already accepted.':
      params.mutant === 'skips-prepare',
    'The acceptors promised nothing, so an answer to a prepare went out of date.':
      params.mutant === 'promises-nothing',
    'An acceptor lost its disk, which Paxos doesn’t allow for.': acceptors.some(hasLostDisk),
    ...getBallotReasons(run),
    '*’s server found “*” in a promise, and adopted it.': (name, owner) =>
      name !== owner && wasTold(getId(name), owner),
    'No majority accepted “*” in one ballot.': (name) => !chosen.has(name),
  };
  return [
    reasons,
    ...['S1', 'S2', 'S3'].map((node) => {
      const last = accepted.findLast(
        (item) => item.node === node && item.event > (findWipe(node)?.event ?? -1),
      );
      const [seated] = marks.flatMap((mark) =>
        mark.type === 'person' && mark.node === node ? mark.name : [],
      );
      const isWritten = getTexts(node).includes(last ? `#${last.n} “${last.value}”` : 'no value');
      return !(isWritten && seated === last?.value) && `${node} is wrong`;
    }),
    ...acceptors.map((node) => {
      const had = marks.find((mark) => mark.node === node && mark.alt?.startsWith('had'))?.alt;
      const isTrue = accepted.some((item) => item.node === node && had === `had #${item.n} “${item.value}”`);
      return had !== undefined && !isTrue && `${node} never ${had}`;
    }),
    ...(['Ann', 'Bob'] as const).flatMap((name) => {
      const node = name.toLowerCase();
      return [
        isShownChosen(marks, name) !== chosen.has(name) && `is wrong about whether ${name} is chosen`,
        run.result.text.startsWith(`The seat is ${name}’s`) && !chosen.has(name) && `${name} isn’t chosen`,
        getTexts(node).includes('My seat') && !wasTold(node, name) && `${name} wasn’t given the seat`,
      ];
    }),
    run.checkViolation('one value is chosen', chosen.size === 2),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, allTexts, marks }) => {
  if (!node.startsWith('S')) return !label;
  // The servers share a lane, which shows the latest acceptance.
  const accepted = allTexts.flatMap((text) => /^#\d+ (“\w+”)$/.exec(text)?.[1] ?? []);
  const chosen = ['Ann', 'Bob'].filter((name) => isShownChosen(marks, name));
  if (chosen.length === 1) return label === `“${chosen[0]}”`;
  return label ? accepted.includes(label) : accepted.length === 0;
};
