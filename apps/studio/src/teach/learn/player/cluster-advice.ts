/** The steps to take with a lesson's DAG once it is on the cluster. Pure. */
import { installedName, type Lesson } from '@stormglass/lessons';

/** Returns sentences for `Phrase`. */
export function clusterAdvice({
  dag,
  functions,
}: Required<Pick<Lesson, 'dag' | 'functions'>>): readonly string[] {
  const others = functions
    .filter(({ name }) => !dag.nodes.includes(name))
    .map(({ name }) => `\`${installedName(dag.name, name)}\``);
  return [
    'Press **Run**. Each node shows the keys that it used, with their values and versions.',
    'One run alone goes well. **Open in the Lab**, in Run’s menu, plays two runs against each other.',
    ...(others.length === 0
      ? []
      : [
          `To race it against ${others.join(' or ')}, press **Open in the Lab**, add that function as another run, and choose the order of events.`,
        ]),
  ];
}
