// Saves a picture of /cluster after the votes of `make run`. usage: picture.mjs AEGIS FILE

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { finish, openWindow } from './browser.mjs';

const [aegis, path] = process.argv.slice(2);
const data = mkdtempSync(`${tmpdir()}/aegis-`);
const demo = spawn(aegis, ['demo', '--data', `${data}/data`], { stdio: ['ignore', 'pipe', 'inherit'] });
try {
  const page = await openWindow({ viewport: { width: 1100, height: 900 } });
  for await (const line of createInterface({ input: demo.stdout })) {
    const [address] = line.match(/http\S+\/cluster$/) ?? [];
    if (!address) continue;
    await page.goto(address);
    await page.locator('main').screenshot({ path });
    break;
  }
  demo.stdout.resume();
  await finish();
} finally {
  demo.kill('SIGINT');
  await once(demo, 'exit');
  rmSync(data, { recursive: true });
}
