/** Formats Zod issues as messages with paths: "quiz.2.options.0.because: must be text". */

interface Issue {
  readonly code?: string;
  readonly path: readonly PropertyKey[];
  readonly message?: string;
  readonly expected?: unknown;
  readonly keys?: readonly string[];
  readonly values?: readonly unknown[];
  readonly minimum?: unknown;
  readonly maximum?: unknown;
  readonly errors?: readonly (readonly Issue[])[];
}

const formatPath = (path: readonly PropertyKey[]): string => path.map(String).join('.') || 'the whole';

/** Returns the issues with their full paths. A union's issue is replaced by those of its closest alternative. */
export function flattenIssues(
  issues: readonly unknown[],
  prefix: readonly PropertyKey[] = [],
): readonly Issue[] {
  return (issues as readonly Issue[]).flatMap((issue) => {
    const path = [...prefix, ...issue.path];
    const best = [...(issue.errors ?? [])].sort((a, b) => scoreMismatch(a) - scoreMismatch(b))[0];
    return best && best.length > 0 ? flattenIssues(best, path) : { ...issue, path };
  });
}

function formatIssue(issue: Issue): string {
  const location = formatPath(issue.path);
  switch (issue.code) {
    case 'invalid_type':
      return `${location}: must be ${formatType(issue.expected)}`;
    case 'unrecognized_keys':
      return `${location}: has no member called ${(issue.keys ?? []).join(', ')}`;
    case 'invalid_value':
      return `${location}: must be ${(issue.values ?? []).map((v) => JSON.stringify(v)).join(' or ')}`;
    case 'too_small':
      return `${location}: must be at least ${String(issue.minimum)}${getLengthUnit(issue)}`;
    case 'too_big':
      return `${location}: must be at most ${String(issue.maximum)}${getLengthUnit(issue)}`;
    case 'invalid_format':
      return `${location}: is not in the right form`;
    case 'invalid_union':
      return `${location}: fits no known form`;
    default:
      return `${location}: ${issue.message ?? 'is not right'}`;
  }
}

function getIssueWeight({ code, keys }: Issue): number {
  if (code === 'unrecognized_keys') return 3 * (keys?.length ?? 1);
  if (code === 'invalid_value') return 5;
  return 2;
}

/** Scores how badly an alternative fits. A wrong literal or unknown field weighs more than other issues. */
function scoreMismatch(issues: readonly Issue[]): number {
  return issues.reduce((sum, issue) => sum + getIssueWeight(issue) - Math.min(1, issue.path.length / 10), 0);
}

const formatType = (expected: unknown): string =>
  ({ string: 'text', number: 'a number', int: 'a whole number', boolean: 'true or false', array: 'a list' })[
    String(expected)
  ] ?? `of the kind ${String(expected)}`;

function getLengthUnit(issue: Issue & { origin?: string }): string {
  if (issue.origin === 'string') return ' characters';
  if (issue.origin === 'array') return ' items';
  return '';
}

/** Returns up to `max` messages, followed by a count of the rest. */
export function formatIssues(error: { readonly issues: readonly unknown[] }, max = 5): readonly string[] {
  const messages = flattenIssues(error.issues).map(formatIssue);
  return messages.length <= max ? messages : [...messages.slice(0, max), `and ${messages.length - max} more`];
}
