const MAX_DEPTH = 40;

/** True if a JSON text is nested deeper than anything that Faultline writes. Recursion over it could overflow the stack. */
export function isNestedTooDeep(json: string): boolean {
  let depth = 0;
  let isInString = false;
  for (let i = 0; i < json.length && depth <= MAX_DEPTH; i++) {
    const char = json[i];
    if (char === '"') isInString = !isInString;
    else if (isInString && char === '\\') i++;
    else if (!isInString && (char === '[' || char === '{')) depth++;
    else if (!isInString && (char === ']' || char === '}')) depth--;
  }
  return depth > MAX_DEPTH;
}
