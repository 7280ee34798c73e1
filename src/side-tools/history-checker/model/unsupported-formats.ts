/**
 * Recognizes common file formats that are not histories, to give a helpful error. It runs only after parsing
 * has failed, so it can never reject a valid history.
 */

interface UnsupportedFormat {
  /** All must match within the first `SNIFF_LENGTH` characters. */
  readonly patterns: readonly RegExp[];
  /** Completes the sentence "This is …". */
  readonly label: string;
  readonly advice: string;
}

const SNIFF_LENGTH = 20_000;

const SPANS_ADVICE = 'Its spans say what waited for what, and not what clients read and wrote.';
const DIAGRAM_ADVICE = 'Its arrows carry no clocks and no times, so that their order is not known.';
const PACKETS_ADVICE = 'Packets do not say what clients read and wrote. Record that where the clients are.';

const unsupportedFormats: readonly UnsupportedFormat[] = [
  {
    patterns: [/"ClientId"\s*:/i, /"Call"\s*:/i, /"Return"\s*:/i],
    label: 'a list of operations as porcupine has them',
    advice:
      'What "Input" and "Output" mean, only your Go model knows. Write each operation as {"process": 0, "type": "write", "key": "x", "value": 1, "start": 10, "end": 20}.',
  },
  {
    patterns: [/PartialLinearizations/],
    label: 'the page that porcupine draws of a history',
    advice: 'Open the history that it was made from.',
  },
  {
    // A ShiViz pattern header, a line such as `host {"host": 1}`, or a JSON event with a clock field.
    patterns: [/\(\?<clock>|^\S+ \{ ?"[^"\n]{0,100}" ?: ?\d|"(?:clock|vc)" ?: ?[[{]/m],
    label: 'a log with vector clocks',
    advice: 'It shows what happened before what, not what clients read and wrote. ShiViz can draw it.',
  },
  { patterns: [/"resourceSpans"\s*:/], label: 'a trace of OpenTelemetry', advice: SPANS_ADVICE },
  { patterns: [/"traceID"\s*:/, /"(?:spans|spanID)"\s*:/], label: 'a Jaeger trace', advice: SPANS_ADVICE },
  {
    patterns: [/"traceId"\s*:/, /"(?:localEndpoint|remoteEndpoint|parentId)"\s*:/],
    label: 'a Zipkin trace',
    advice: SPANS_ADVICE,
  },
  {
    patterns: [/"log"\s*:/, /"entries"\s*:/, /"creator"\s*:/],
    label: 'a HAR file, what a browser loaded',
    advice: 'Its requests do not say what they read and wrote. Record that where the clients are.',
  },
  { patterns: [/"traceEvents"\s*:/], label: 'a trace of Chrome', advice: SPANS_ADVICE },
  {
    patterns: [/^[ \t]*sequenceDiagram[ \t]*$/m],
    label: 'a sequence diagram of Mermaid',
    advice: DIAGRAM_ADVICE,
  },
  {
    patterns: [
      /^[ \t]*(?:graph|flowchart|stateDiagram(?:-v2)?|classDiagram|gantt)(?:[ \t]+[A-Z]{2})?[ \t]*$/m,
    ],
    label: 'a diagram of Mermaid',
    advice: DIAGRAM_ADVICE,
  },
  { patterns: [/^\s*@startuml\b/], label: 'a diagram of PlantUML', advice: DIAGRAM_ADVICE },
  {
    patterns: [/^"?No\.?"?,/, /\bSource\b/, /\bDestination\b/],
    label: 'a list of packets from Wireshark',
    advice: PACKETS_ADVICE,
  },
  { patterns: [/^\S+ IP6? \S+ > \S+: /m], label: 'a list of packets from tcpdump', advice: PACKETS_ADVICE },
  {
    patterns: [/:valid\?\s/],
    label: 'the result of a Jepsen run, and not its history',
    advice: 'Open history.edn, history.txt or jepsen.log from the same folder.',
  },
  {
    patterns: [/^State 1: <Initial predicate>/m],
    label: 'a trace of TLC, the model checker of TLA+',
    advice: 'It is a list of states, and not of operations.',
  },
  { patterns: [/^\s*<(?:!doctype html|html)\b/i], label: 'a web page', advice: 'Open the data behind it.' },
  {
    patterns: [/^[^\n,{}[\]:]*(?:,(?! )[^\n,{}[\]:]*){2,}\n[^\n,]*(?:,(?! )[^\n,]*){2,}/],
    label: 'a table with commas',
    advice:
      'Write each row as {"process": 0, "type": "write", "value": 1, "start": 10, "end": 20}, one on a line.',
  },
];

/** Returns a message that names the text's format and suggests what to do, or null if it is not recognized. */
export function describeUnsupportedFormat(text: string): string | null {
  const start = text.slice(0, SNIFF_LENGTH);
  const format = unsupportedFormats.find(({ patterns }) => patterns.every((pattern) => pattern.test(start)));
  return format ? `This is ${format.label}, which the checker does not read. ${format.advice}` : null;
}
