/** The server's examples as experiments. `lab-examples.config.ts` makes these modules during the build. */
declare module 'virtual:lab-example/*' {
  export const experiment: unknown;
}
