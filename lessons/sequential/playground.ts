import { definePlayground } from '#/course/author';
import { quizShow } from '#/protocols/ordered-broadcast/running/chats';

export default definePlayground({
  system: quizShow,
  rows: [
    {
      id: 'arrival',
      label: 'On arrival',
      rule: 'Each screen shows a buzz as soon as it has it.',
      params: { order: 'arrival' },
    },
    {
      id: 'numbers',
      label: 'Numbers only',
      rule: 'Lisbon numbers all buzzes, but Oslo doesn’t wait for a missing number.',
      params: { order: 'first is sequencer', holdsBack: false },
    },
    {
      id: 'wait',
      label: 'Numbers + wait',
      rule: 'Lisbon numbers all buzzes, and Oslo waits for a missing number.',
      params: { order: 'first is sequencer' },
    },
  ],
  sliders: ['delay', 'loss'],
  meters: [
    { type: 'wrong', label: 'swapped' },
    { type: 'wait', label: 'Ann’s wait', clients: 'Ann' },
    { type: 'answered', label: 'answered', clients: 'Ann' },
  ],
  goals: [
    {
      id: 'swap-despite-numbers',
      text: '“Numbers only” keeps one order at any steady delay. Make its screens disagree anyway.',
      hint: 'Cut the link for about two seconds. After that, a new buzz can pass one that must be sent again.',
      conclusion: 'A sequencer isn’t enough. Every screen must also wait for a missing number.',
      needs: [{ row: 'numbers', tag: 'swapped' }],
      solution: [{ type: 'cut', link: 'Oslo-Lisbon' }, 1, { type: 'heal', link: 'Oslo-Lisbon' }],
    },
    {
      id: 'wait-for-another-buzz',
      text: 'In “Numbers + wait”, make Oslo hold back a buzz of Ann’s that was never lost itself.',
      hint: 'Lose about 30 % of the messages, until an earlier buzz goes missing.',
      conclusion: 'One missing number holds up every later buzz, even your own.',
      needs: [{ row: 'wait', tag: 'held at home' }],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
    },
    {
      id: 'three-questions-late',
      text: 'In “Numbers + wait”, let three later buzzes overtake Ann’s. Then get hers onto both screens.',
      hint: 'Cut the link until Oslo has four buzzes waiting. Then heal it.',
      conclusion: 'Both screens have one order, but not the order of buzzing. And Ann had to wait.',
      needs: [{ row: 'wait', tag: 'overtaken' }],
      solution: [{ type: 'cut', link: 'Oslo-Lisbon' }, 4, { type: 'heal', link: 'Oslo-Lisbon' }],
    },
  ],
});
