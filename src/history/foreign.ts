/**
 * Files that people have at hand and that hold no history: what each is, and what to do instead. Only asked about a text
 * that could not be read, so that no history is ever taken for one of them.
 */

interface Foreign {
  /** All of these are found in such a text, within its first characters. */
  readonly signs: readonly RegExp[];
  /** As the end of "This is …". */
  readonly called: string;
  readonly instead: string;
}

/** Enough to know a file by, and little enough to search for all the signs. */
const LOOKED_AT = 20_000;

const spans = 'Its spans say what waited for what, and not what clients read and wrote.';
const diagram = 'Its arrows carry no clocks and no times, so that their order is not known.';
const packets = 'Packets do not say what clients read and wrote. Record that where the clients are.';

const foreign: readonly Foreign[] = [
  {
    signs: [/"ClientId"\s*:/i, /"Call"\s*:/i, /"Return"\s*:/i],
    called: 'a list of operations as porcupine has them',
    instead:
      'What "Input" and "Output" mean, only your Go model knows. Write each operation as {"process": 0, "type": "write", "key": "x", "value": 1, "start": 10, "end": 20}.',
  },
  {
    signs: [/PartialLinearizations/],
    called: 'the page that porcupine draws of a history',
    instead: 'Open the history that it was made from.',
  },
  {
    signs: [/"nodes"\s*:/, /"events"\s*:/, /"kind"\s*:/],
    called: 'a script of events for a clock',
    instead: 'At a prompt, npm run -s lab -- clock --kind vector stamps its events.',
  },
  { signs: [/"resourceSpans"\s*:/], called: 'a trace of OpenTelemetry', instead: spans },
  { signs: [/"traceID"\s*:/, /"(?:spans|spanID)"\s*:/], called: 'a Jaeger trace', instead: spans },
  {
    signs: [/"traceId"\s*:/, /"(?:localEndpoint|remoteEndpoint|parentId)"\s*:/],
    called: 'a Zipkin trace',
    instead: spans,
  },
  {
    signs: [/"log"\s*:/, /"entries"\s*:/, /"creator"\s*:/],
    called: 'a HAR file, what a browser loaded',
    instead: 'Its requests do not say what they read and wrote. Record that where the clients are.',
  },
  { signs: [/"traceEvents"\s*:/], called: 'a trace of Chrome', instead: spans },
  {
    signs: [/^[ \t]*sequenceDiagram[ \t]*$/m],
    called: 'a sequence diagram of Mermaid',
    instead: diagram,
  },
  {
    signs: [/^[ \t]*(?:graph|flowchart|stateDiagram(?:-v2)?|classDiagram|gantt)(?:[ \t]+[A-Z]{2})?[ \t]*$/m],
    called: 'a diagram of Mermaid',
    instead: diagram,
  },
  { signs: [/^\s*@startuml\b/], called: 'a diagram of PlantUML', instead: diagram },
  {
    signs: [/^"?No\.?"?,/, /\bSource\b/, /\bDestination\b/],
    called: 'a list of packets from Wireshark',
    instead: packets,
  },
  { signs: [/^\S+ IP6? \S+ > \S+: /m], called: 'a list of packets from tcpdump', instead: packets },
  {
    signs: [/:valid\?\s/],
    called: 'the result of a Jepsen run, and not its history',
    instead: 'Open history.edn, history.txt or jepsen.log from the same folder.',
  },
  {
    signs: [/^State 1: <Initial predicate>/m],
    called: 'a trace of TLC, the model checker of TLA+',
    instead: 'It is a list of states, and not of operations.',
  },
  { signs: [/^\s*<(?:!doctype html|html)\b/i], called: 'a web page', instead: 'Open the data behind it.' },
  {
    signs: [/^[^\n,{}[\]:]*(?:,(?! )[^\n,{}[\]:]*){2,}\n[^\n,]*(?:,(?! )[^\n,]*){2,}/],
    called: 'a table with commas',
    instead:
      'Write each row as {"process": 0, "type": "write", "value": 1, "start": 10, "end": 20}, one on a line.',
  },
];

/** A sentence on what a text is and what to do; null where nobody knows. */
export function foreignText(text: string): string | null {
  const start = text.slice(0, LOOKED_AT);
  const found = foreign.find(({ signs }) => signs.every((sign) => sign.test(start)));
  return found ? `This is ${found.called}, which the lab does not read. ${found.instead}` : null;
}
