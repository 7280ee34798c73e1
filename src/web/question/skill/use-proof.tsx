import { useState } from 'react';
import type { Proof } from '#/course/grading/skill-step';
import { RadioGroup } from '#/web/ui';

/** Shows one proof at a time, because each marks the picture in its own way. `picker` is null if there is no choice. */
export function useProof(proofs: readonly Proof[]) {
  const [chosen, setChosen] = useState('0');
  const options = proofs.map(({ label }, i) => ({ value: String(i), label }));
  const picker = (
    <RadioGroup legend="Reason to show" legendHidden value={chosen} options={options} onChange={setChosen} />
  );
  return { proof: proofs[Number(chosen)], picker: proofs.length > 1 ? picker : null };
}
