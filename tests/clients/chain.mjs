// A local chain with Safe's own contracts, for tests/it/safe.rs.
//
//   node chain.mjs anvil                            prints the path of the program that runs the chain
//   node chain.mjs deploy URL THRESHOLD OWNER...    creates a Safe with 10 ether, and prints its address
//   node chain.mjs send URL SAFE DATA               prints `executed`, or the reason why the Safe refuses
//   node chain.mjs balance URL ADDRESS              prints the balance in wei
//   node chain.mjs chain URL ID                     gives the chain another id
import { createRequire } from 'node:module';
import { setTimeout as pause } from 'node:timers/promises';
import { ethers } from 'ethers';

const require = createRequire(import.meta.url);
const [command, url, ...words] = process.argv.slice(2);
if (command === 'anvil') {
  console.log(require.resolve(`@foundry-rs/anvil-linux-${process.arch === 'x64' ? 'amd64' : process.arch}/bin/anvil`));
  process.exit();
}

const chain = new ethers.JsonRpcProvider(url, undefined, { cacheTimeout: -1, pollingInterval: 50 });
const payer = await chain.getSigner(0);

/** Waits until a transaction has succeeded. By itself, `wait` can miss its block, and this chain makes no further one. */
async function mined(sent) {
  while (!await chain.getTransactionReceipt(sent.hash)) await pause(20);
  await sent.wait();
}

async function deploy(contract) {
  const { abi, bytecode } = require(`@safe-global/safe-smart-account/build/artifacts/contracts/${contract}.json`);
  const deployed = await new ethers.ContractFactory(abi, bytecode, payer).deploy();
  await mined(deployed.deploymentTransaction());
  return deployed;
}

async function pay(transaction) {
  await mined(await payer.sendTransaction(transaction));
}

const commands = {
  async deploy(threshold, ...owners) {
    const code = await deploy('Safe.sol/Safe');
    const factory = await deploy('proxies/SafeProxyFactory.sol/SafeProxyFactory');
    const none = ethers.ZeroAddress;
    const setup = code.interface.encodeFunctionData('setup', [owners, threshold, none, '0x', none, none, 0, none]);
    const safe = await factory.createProxyWithNonce.staticCall(code.target, setup, 0);
    await pay(await factory.createProxyWithNonce.populateTransaction(code.target, setup, 0));
    await pay({ to: safe, value: ethers.parseEther('10') });
    return safe;
  },
  async send(to, data) {
    try {
      await pay({ to, data });
      return 'executed';
    } catch (error) {
      if (!ethers.isError(error, 'CALL_EXCEPTION')) {
        throw error;
      }
      return error.reason ?? 'reverted';
    }
  },
  async balance(address) {
    return String(await chain.getBalance(address));
  },
  async chain(id) {
    await chain.send('anvil_setChainId', [Number(id)]);
    return id;
  },
};
console.log(await commands[command](...words));
chain.destroy();
