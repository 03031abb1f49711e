/** What the example will do, in one sentence. */
export const ExampleHeadline = () => null;
