// The sections of docs/software.md about images other than those of the servers.
import { SOFTWARE } from '../../src/facts';
import { APPLICATIONS, type Application } from '../../src/facts/catalogs/applications';

const code = (text: unknown) => `\`${text}\``;

function applicationRow({ title, images, users, data, moreData = [] }: Application): string {
  const { start, runAs, tag } = users.find((user) => user.tag === undefined) ?? users[0];
  const startsAs = `${start === 'root' || typeof start === 'number' ? start : code(start)}${tag || users.length > 1 ? ' \\*' : ''}`;
  const setting = data?.settings?.[0];
  const directory = data?.directory ? code(data.directory) : setting ? `set by ${code(setting)}` : '–';
  const directories = [directory, ...moreData.map((each) => code(each.directory))].join(', ');
  return `| ${[title, images.map(code).join(', '), startsAs, runAs ?? '?', directories].join(' | ')} |`;
}

export function otherImagesSections(): string[] {
  const otherNames = SOFTWARE.flatMap((software) => software.otherNames ?? []);
  return [
    '## Older names, mirrors and other builds',
    '',
    'The rules also recognize an image in the cases below. Because a name does not prove what an image contains, a finding that depends on one of these cases is at most a warning.',
    '',
    '| Case | Examples | What the rules assume |',
    '|---|---|---|',
    `| An older name or another edition | ${otherNames.map(code).join(', ')} | It is the official image. |`,
    "| A mirror that keeps the publisher's name | `example.com/quay/coreos/etcd`, `rancher/mirrored-coreos-etcd`, `example.com/bitnami-redis` | It is a copy of that publisher's image. |",
    '| A folder with a name such as `mirror`, `proxy`, `cache` or `dockerhub`, or that of an architecture | `example.com/dockerhub/postgres`, `arm64v8/mysql` | It is a copy of the official image. |',
    "| A tag in Bitnami's format | `example.com/team/redis:7.2.4-debian-12-r9` | It is a copy of Bitnami's image. |",
    '| Any other image with the name of a server | `quay.io/someone/rabbitmq`, `example.com/team/postgres` | The settings mean the same. The user and the directories are unknown, so the summary of `check` names the image. |',
    '',
    '## Other common images',
    '',
    'For these images, the rules know only the user, the data directory and sometimes [the capabilities that the image needs](rules/image-capabilities.md). They warn if the pod cannot start as that user, cannot write to its PVC, or keeps its data elsewhere.',
    '',
    '| Software | Images | Starts as | `runAs` | Data directory |',
    '|---|---|---|---|---|',
    ...APPLICATIONS.map(applicationRow),
    '',
    'A `*` means that the user is different or unknown for some tags. A `?` means that the sources name no user ID that the software is known to work with, and `–` that the rules check no directory.',
    'In the repository, `src/facts/catalogs/applications.ts` names the Dockerfile or report behind each row. The images themselves were not run.',
    '',
    'The images were chosen by counting the first container of 1,566 StatefulSets. These came from 83 public repositories of Helm charts and manifests, and from the [published manifests](published-manifests.md).',
    "For a chart, the image was read from the template and the chart's default values. Each repository counted once for each image. Leaving out helpers such as configuration reloaders,",
    'the rules know the user of every image that occurred in three or more repositories, and about half of those that occurred in two. The repositories were not a random sample, so the ranking is only approximate.',
    '',
  ];
}
