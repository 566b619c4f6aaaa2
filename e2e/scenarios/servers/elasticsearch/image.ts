import { cpSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { cachedFolder, runTool } from '../../../harness/build/cached-folder';
import { javaLibraries } from '../../../harness/build/java-libraries';
import { Image } from '../../../harness/images/image';
import { java } from '../../../harness/images/java';

const HOME = '/usr/share/elasticsearch';
const LAUNCHER = resolve(__dirname, '../../../harness/images/elasticsearch/Launcher.java');
const MODULE = 'modules/transport-netty4';
const DESCRIPTOR = `name=transport-netty4
description=network
classname=org.elasticsearch.transport.netty4.Netty4Plugin
version=8.19.5
elasticsearch.version=8.19.5
java.version=17
`;

/** The jars, laid out as in the distribution, and the compiled launcher. */
function home(): string {
  const jars = javaLibraries('elasticsearch');
  return cachedFolder('java/elasticsearch-home', jars + DESCRIPTOR + readFileSync(LAUNCHER, 'utf8'), (folder) => {
    for (const jar of readdirSync(jars)) {
      cpSync(join(jars, jar), join(folder, jar.includes('netty') ? MODULE : 'lib', jar));
    }
    writeFileSync(join(folder, MODULE, 'plugin-descriptor.properties'), DESCRIPTOR);
    runTool('javac', '-proc:none', '-cp', join(folder, 'lib', '*'), '-d', join(folder, 'launcher'), LAUNCHER);
  });
}

/** A stand-in for the example's image, with an older major version of the server and without X-Pack. */
export function elasticsearchImage(): Image {
  const runtime = java();
  return {
    ...runtime,
    name: 'docker.elastic.co/elasticsearch/elasticsearch:9.2.0',
    folders: { ...runtime.folders, [HOME]: home() },
    writable: [`${HOME}/config`, `${HOME}/logs`],
    entrypoint: ['java', '-Xms512m', '-Xmx512m', '-cp', `${HOME}/launcher:${HOME}/lib/*`, 'Launcher', HOME],
  };
}
