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
    { type: 'count', status: 'wrong', label: 'swapped' },
    { type: 'wait', label: 'Ann’s wait', clients: 'Ann' },
    { type: 'answered', label: 'answered', clients: 'Ann' },
  ],
  steps: [
    {
      id: 'swap-despite-numbers',
      text: 'In “Numbers only”, make the two screens disagree about the order.',
      hint: 'Set “Messages lost” to 30 %, or cut the link for 2 s and heal it. A new buzz can pass a lost one.',
      conclusion: 'A sequencer isn’t enough. Every screen must also wait for a missing number.',
      needs: [{ row: 'numbers', tag: 'swapped' }],
      solution: [{ type: 'cut', link: 'Oslo-Lisbon' }, 1, { type: 'heal', link: 'Oslo-Lisbon' }],
    },
    {
      id: 'wait-for-another-buzz',
      text: 'Make Oslo hold back one of Ann’s buzzes, although that buzz wasn’t lost.',
      hint: 'Set “Messages lost” to 30 %, and watch “Numbers + wait” until an earlier buzz goes missing.',
      conclusion: 'One missing number holds up every later buzz, even your own.',
      needs: [{ row: 'wait', tag: 'held at home' }],
      solution: [{ type: 'set', slider: 'loss', value: 30 }],
    },
    {
      id: 'three-questions-late',
      text: 'In “Numbers + wait”, make both screens show Ann’s buzz after 3 later ones.',
      hint: 'Cut the link until Oslo shows “4 waiting”. Then heal it.',
      conclusion: 'Both screens have one order, but not the order of buzzing. And Ann had to wait.',
      needs: [{ row: 'wait', tag: 'overtaken' }],
      solution: [{ type: 'cut', link: 'Oslo-Lisbon' }, 4, { type: 'heal', link: 'Oslo-Lisbon' }],
    },
  ],
});
