/**
 * Reads the section "Functions": one `dag` block and the `js` blocks.
 */
import { NAME_PATTERN } from '@stormglass/core';
import { installedName } from '../format/installation.ts';
import type { Lesson, LessonDag, LessonFunction, Prose, ProseBlock } from '../format/lesson.ts';
import { type Block, blocksOf, joined, type Section } from './outline.ts';
import { paragraphOf } from '../format/prose.ts';
import { readProse } from './read-prose.ts';
import { commentIn } from './read-notation.ts';
import { quoted, type Report, singleSpaced } from '../format/text.ts';

export function readFunctions(
  section: Section | undefined,
  report: Report,
): Pick<Lesson, 'dag' | 'functions' | 'functionsProse'> {
  const [dag, second] = blocksOf(section, 'dag');
  if (second) report(second.lineNumber, 'A lesson has one "dag". Remove this one.');
  for (const { kind, info, lineNumber } of blocksOf(section, 'dag', 'js')) {
    if (NAME_PATTERN.test(info)) continue;
    report(lineNumber, `Write a name after "${kind}": a letter, then letters, digits, "-" or "_".`);
  }
  const names = new Set<string>();
  const functions = blocksOf(section, 'js').map(({ info: name, lines, lineNumber }) => {
    if (names.has(name)) report(lineNumber, `There are two functions ${quoted(name)}. Rename one.`);
    names.add(name);
    if (dag === undefined) report(lineNumber, 'Functions need a DAG. Add a "dag NAME" block.');
    else if (installedName(dag.info, name).length > 64) {
      report(lineNumber, 'Shorten this name: with that of the DAG it may have 63 characters.');
    }
    return { name, source: `${joined(lines)}\n`, lineNumber };
  });
  return {
    functions,
    functionsProse: proseAround(functions, dag?.info ?? '', section),
    ...(dag && { dag: readDag(dag, names, report) }),
  };
}

/** Neighbouring functions become the items of one list. */
function proseAround(
  functions: readonly LessonFunction[],
  dag: string,
  section: Section | undefined,
): Prose {
  const prose: ProseBlock[] = [];
  let items: Prose[] = [];
  const parts = [...(section?.nodes ?? []), ...functions];
  for (const part of parts.toSorted((a, b) => a.lineNumber - b.lineNumber)) {
    if ('source' in part) {
      if (items.length === 0) prose.push({ kind: 'list', items });
      items.push(paragraphOf([{ kind: 'code', text: installedName(dag, part.name) }]));
    } else {
      prose.push(...readProse([part]));
      items = [];
    }
  }
  return prose;
}

function readDag(block: Block, functions: ReadonlySet<string>, report: Report): LessonDag {
  const nodes = new Set<string>();
  const edges: LessonDag['edges'][number][] = [];
  const lines = block.lines.filter(({ text }) => text !== '' && commentIn(text) === undefined);
  if (lines.length === 0) report(block.lineNumber, 'The DAG is empty. Name one of the functions.');
  for (const { text, lineNumber } of lines) {
    const [, from, to, parameter = ''] =
      /^([\w-]+?)(?: ?(?:-?>|→) ?([\w-]+)\.(\S+))?$/u.exec(singleSpaced(text)) ?? [];
    if (from === undefined) report(lineNumber, 'Write a function, or an edge "a > b.parameter".');
    else if (to !== undefined) edges.push({ from, to, parameter });
    for (const node of [from, to].filter((name) => name !== undefined)) {
      nodes.add(node);
      if (functions.has(node)) continue;
      report(lineNumber, `There is no function ${quoted(node)}. Add a "js" block of that name.`);
    }
  }
  return { name: block.info, nodes: [...nodes], edges, lineNumber: block.lineNumber };
}
