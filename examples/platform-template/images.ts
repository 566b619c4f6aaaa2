import { App } from 'cdk8s';
import { ImageList } from 'cdk8s-stateful';
import { deploy } from './main';
import { ENVIRONMENTS } from './platform/environments';

const app = new App();
deploy(app, ENVIRONMENTS.production);
for (const { source, target } of ImageList.of(app)) console.log(source, target);
