/** The way from a single server to a cluster. */
export function GetACluster() {
  return (
    <p data-testid="get-a-cluster">
      This is a single server, which no machine can join. To try a cluster on this computer, stop it
      and run <code>npm run cluster -- local</code>, or <code>stormglass cluster local</code> if it
      is installed. Real machines share one PostgreSQL, named in <code>ENGINE</code>.
    </p>
  );
}
