import { App, Chart } from 'cdk8s';
import { declare } from './declare';
import { PROFILES } from './profile';

// Prints the objects of each profile, from which the raw variant is generated.
const templates = Array.from({ length: PROFILES }, (_, index) => {
  const chart = new Chart(new App(), 'chart');
  declare(chart, process.argv[2], index);
  return chart.toJson();
});
process.stdout.write(JSON.stringify(templates));
