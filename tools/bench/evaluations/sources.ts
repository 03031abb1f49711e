/** Where the published figures come from. */
const CLOUDBURST = 'Sreekanti et al., "Cloudburst: Stateful Functions-as-a-Service", VLDB 2020';

export const sources = {
  cloudburstPlot: `${CLOUDBURST}; digitised (±3 %) from the plot as a public seminar talk reproduces it`,
  cloudburstCode: `${CLOUDBURST}; the authors' benchmark code, hydro-project/cloudburst`,
  anna: 'Wu et al., "Anna: A KVS for Any Scale", ICDE 2018',
  annaAutoscaling: 'Wu et al., "Autoscaling Tiered Cloud Storage in Anna", VLDB 2019',
};
