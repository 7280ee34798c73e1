import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import { Referee } from '#/engine/cards/by-hand/referee';
import { compileDesign } from '#/engine/cards/compile-design';
import { describeRun } from '#/engine/cards/describe-run';
import { createDesign } from '#/engine/cards/designs.fixture';
import { listStepRows } from '../board/card-rows.fixture';
import { FlowTable } from './FlowTable';
import { useReplay } from './use-replay';

const program = compileDesign(createDesign([{ read: 'y' }, { change: 'y', by: 1 }, { reply: 'ok' }]));

function EndOfRun({ moveIds }: { moveIds: string }) {
  const { moves } = new Referee(program).replay(moveIds.split(' ')) ?? expect.unreachable();
  const source = { program, run: describeRun(program, moves) };
  const flow = { service: 'app', trigger: 'on a request', rows: listStepRows(program) };
  return <FlowTable source={source} replay={useReplay(source, true)} flow={flow} flowIndex={0} />;
}

it('notes a failure before the read that follows it', () => {
  const html = renderToString(<EndOfRun moveIds="request.0 slow.0 step.0" />);
  expect(html.replace(/<.*?>/g, '')).toMatch(/Event 2, 3\s*too slow\s+saw y: 0/);
});
