import { Store } from '../continuous/store';
import { untilLogged } from '../engines/postgresql/waits';
import { toolImage } from '../engines/shared/tool-images';
import { Fixture } from '../fixture/fixture';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import { diagnosisOf } from '../disasters/limits';
import { createSite, deploy } from '../runbooks/production';

/** Runs a program with backups for the tests of a file, with its bucket in another namespace. */
export function shareSite(program: string): () => Fixture {
  let elsewhere: Cluster;
  let site: Fixture;
  beforeAll(async () => {
    elsewhere = new Cluster({ imageOf: (name) => toolImage(name)! });
    site = createSite(new Store(elsewhere));
    await deploy(site, program);
    await untilLogged(site, 'orders-', 'postgresql', /expire command end: completed/);
  });
  afterAll(() => Promise.all([site?.end(), elsewhere?.end()]));
  return () => site;
}

export function untilDiagnosed(site: Fixture, text: string): Promise<void> {
  return site.cluster.until(`diagnose says: ${text}`, async () => {
    await pause(3);
    return (await diagnosisOf(site)).includes(text);
  });
}
