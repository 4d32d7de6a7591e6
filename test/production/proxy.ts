import { loadavg } from 'node:os';
import { Pod } from '../nodes/pod';
import { Result } from '../nodes/processes';

/** Linux gives up a connection to a silent peer only after 15 minutes, so no success can come from that. */
const PATIENCE = 300;

/**
 * Cuts the primary off until each command has succeeded in a client's pod, and prints how long each took.
 *
 * @param direct a write that passes no proxy
 * @param proxied a write through each proxy
 */
export async function measureFailover(
  primary: Pod,
  run: (script: string, seconds: number) => Promise<Result>,
  direct: string,
  proxied: readonly string[],
): Promise<void> {
  async function secondsUntil(command: string): Promise<number> {
    const attempt = `timeout 3 sh << 'END'\n${command}\nEND`;
    expect(await run(`until ${attempt}\ndo sleep 0.5; done`, PATIENCE)).toMatchObject({ status: 0 });
    return Math.round((Date.now() - start) / 1000);
  }
  primary.setCutOff(true);
  const start = Date.now();
  try {
    const [without, ...through] = await Promise.all([direct, ...proxied].map(secondsUntil));
    const load = loadavg()[0].toFixed(0);
    process.stdout.write(
      `Writes resumed after ${without} s, and through the proxies after ${through.join(' and ')} s (load ${load}).\n`,
    );
  } finally {
    primary.setCutOff(false);
  }
}
