/** Splits a question's text before its last sentence, which is set in bold beside the answers. */
export function splitQuestion(text: string): { situation: string; asked: string } {
  const [, situation = '', asked = text] = /^(.*\.”?) (.*\?)$/.exec(text) ?? [];
  return { situation, asked };
}
