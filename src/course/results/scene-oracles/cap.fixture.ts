import type { SceneOracle } from '../scene-oracle.fixture';

const CLIENTS = { Alice: 'alice', Bob: 'bob' };

const oracle: SceneOracle = ({ history, summary, result, getTexts }) => {
  const why = result.why ?? '';
  const completions = history.flatMap((item) => (item.type === 'completed' ? item : []));
  const getAnswers = (value: boolean) => completions.filter(({ observation }) => observation.value === value);
  const getCash = (client: string) => 60 * getAnswers(true).filter(({ node }) => node === client).length;
  const paid = getCash('alice') + getCash('bob');
  const errors = completions.filter(({ observation }) => observation.as === 'error');
  const hasCrashed = (node: string | undefined) =>
    history.some((item) => item.type === 'crashed' && item.node === node);

  /** Returns the balance on a replica's disk before an index of the history. */
  const getBalance = (replica: string, end = history.length) => {
    const last = history
      .slice(0, end)
      .findLast(
        (item) =>
          item.node === replica &&
          (item.type === 'persisted' || (item.type === 'crashed' && item.disk === 'lost')),
      );
    return last?.type === 'persisted' && JSON.stringify(last.value).includes('"value":40') ? 40 : 100;
  };
  /** Whether the replica stored this answer while its copy had this balance. */
  const hasDecided = (replica: string, answer: boolean, balance?: number) =>
    history.some(
      (item, i) =>
        item.type === 'persisted' &&
        item.node === replica &&
        JSON.stringify(item.value).includes(`"answer":${answer}`) &&
        (balance === undefined || getBalance(replica, i) === balance),
    );

  const [, stale] = /^(\w)(?:’s copy still| lost its disk, so its copy) said \$100/.exec(why) ?? [];
  const [, fresh] = /^(\w)’s copy already said \$40/.exec(why) ?? [];
  const [, down] = /(\w), which was down/.exec(why) ?? [];
  const [, decider, verb] = /^(\w) (approved|declined), but/.exec(why) ?? [];
  const [, count, noun] = /, (\d+) (error|declined)/.exec(summary) ?? [];
  const hasError = (reason: string) => errors.some(({ observation }) => observation.value === reason);
  return [
    !summary.startsWith(`$${paid} paid`) && `the tile says “${summary}”, but $${paid} was paid`,
    noun !== undefined &&
      Number(count) !== (noun === 'error' ? errors : getAnswers(false)).length &&
      `the tile “${summary}” miscounts`,
    ...Object.entries(CLIENTS).map(
      ([name, client]) =>
        (getTexts(client).find((text) => text.startsWith('$')) ?? '$0') !== `$${getCash(client)}` &&
        `${name} doesn’t hold $${getCash(client)}`,
    ),
    ...['A', 'B', 'C'].flatMap((replica) => [
      !getTexts(replica).includes(`$${getBalance(replica)}`) && `${replica} doesn’t show its balance`,
      getTexts(replica).includes('My copy said $100') &&
        !hasDecided(replica, true, 100) &&
        `${replica} claims to have approved`,
      getTexts(replica).includes('My copy said $40') &&
        !hasDecided(replica, false, 40) &&
        `${replica} claims to have declined`,
    ]),
    stale !== undefined &&
      !(paid > 100 && hasDecided(stale, true, 100)) &&
      `${stale} didn’t pay a second time`,
    fresh !== undefined && !hasDecided(fresh, false, 40) && `${fresh} didn’t decline`,
    down !== undefined && !hasCrashed(down) && `${down} was never down`,
    decider !== undefined && !hasDecided(decider, verb === 'approved') && `${decider} never ${verb}`,
    why.includes('no reply from A') && !hasError('the leader does not answer') && 'A’s reply wasn’t missed',
    why.includes('didn’t hear from a majority') && !hasError('unavailable') && 'no majority was missed',
  ];
};

export default oracle;
