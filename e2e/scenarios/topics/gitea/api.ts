import { GITEA_PORT } from './manifests';
import { Context } from '../../runner/context';

const ACCOUNT = { name: 'ada', password: 'analytical-engine-1843' };
const REPOSITORY = 'notes';
/** Seconds for one request. Gitea hashes the password for each. */
const REQUEST = 120;

/** Writes and reads data as a user of Gitea does, through its own API. */
export class GiteaApi {
  public constructor(private readonly context: Context) {}

  /** The first account can only be made on the command line. */
  public async createAccountAndRepository(): Promise<void> {
    const { name, password } = ACCOUNT;
    const options = [`--username=${name}`, `--password=${password}`, `--email=${name}@example.com`];
    await this.inPod(['gitea', 'admin', 'user', 'create', '--admin', ...options]);
    await this.request('user/repos', { name: REPOSITORY });
  }

  public async addIssue(title: string): Promise<void> {
    await this.request(`repos/${ACCOUNT.name}/${REPOSITORY}/issues`, { title });
  }

  /** The number and the title of each issue, oldest first. */
  public async issues(): Promise<string[]> {
    const issues: { number: number; title: string }[] = await this.request('repos/issues/search?type=issues');
    return issues
      .sort((first, second) => first.number - second.number)
      .map(({ number, title }) => `#${number} ${title}`);
  }

  public async version(): Promise<string> {
    return (await this.request('version')).version;
  }

  /** Gitea's health check writes nothing, but asks both the database and the cache. */
  public async health(): Promise<Record<string, string>> {
    const { checks } = JSON.parse(await this.wget('api/healthz'));
    return Object.fromEntries(
      Object.entries<{ status: string }[]>(checks).map(([name, [{ status }]]) => [name, status]),
    );
  }

  /** Gitea keeps the result in its cache, under the key `Avatar:<hash>`. */
  public async lookUpAvatar(hash: string): Promise<void> {
    await this.wget(`avatar/${hash}`);
  }

  private async request(path: string, body?: object): Promise<any> {
    const login = Buffer.from(`${ACCOUNT.name}:${ACCOUNT.password}`).toString('base64');
    const post = body ? ['--header=Content-Type: application/json', `--post-data=${JSON.stringify(body)}`] : [];
    return JSON.parse(await this.wget(`api/v1/${path}`, `--header=Authorization: Basic ${login}`, ...post));
  }

  private wget(path: string, ...options: string[]): Promise<string> {
    return this.inPod(['wget', '-q', '-O', '-', ...options, `http://127.0.0.1:${GITEA_PORT}/${path}`]);
  }

  private inPod(command: readonly string[]): Promise<string> {
    return this.context.exec('deployment/gitea', command, REQUEST);
  }
}
