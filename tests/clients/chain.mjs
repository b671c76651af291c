// A local chain with Safe's own contracts, for tests/it/extensions/safe.rs.
//
//   node chain.mjs anvil                            prints the path of the program that runs the chain
//   node chain.mjs deploy URL THRESHOLD OWNER...    creates a Safe with 10 ether, and prints its address
//   node chain.mjs deployOld URL THRESHOLD OWNER... the same with version 1.2.0
//   node chain.mjs enable URL SAFE MODULE           gives a Safe a module, as its earlier owners could have
//   node chain.mjs addOwner URL SAFE OWNER N        gives it another owner and the threshold N in the same way
//   node chain.mjs code URL ADDRESS CODE            puts a contract at an address
//   node chain.mjs send URL SAFE DATA               prints `executed`, or the reason why the Safe refuses
//   node chain.mjs balance URL ADDRESS              prints the balance in wei
//   node chain.mjs chain URL ID                     gives the chain another id
//
// Only the compiled contracts of version 1.2.0 are needed, so package.json overrides the compilers that their package wants.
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

/** Deploys the contract in a file of a package. */
async function deploy(file) {
  const { abi, bytecode } = require(file);
  const deployed = await new ethers.ContractFactory(abi, bytecode, payer).deploy();
  await mined(deployed.deploymentTransaction());
  return deployed;
}

async function pay(transaction) {
  await mined(await payer.sendTransaction(transaction));
}

async function createSafe(codeFile, factoryFile, threshold, owners) {
  const [code, factory] = [await deploy(codeFile), await deploy(factoryFile)];
  const none = ethers.ZeroAddress;
  const setup = code.interface.encodeFunctionData('setup', [owners, threshold, none, '0x', none, none, 0, none]);
  const safe = await factory.createProxyWithNonce.staticCall(code.target, setup, 0);
  await pay(await factory.createProxyWithNonce.populateTransaction(code.target, setup, 0));
  await pay({ to: safe, value: ethers.parseEther('10') });
  return safe;
}

async function callItself(safe, signature, ...values) {
  const data = new ethers.Interface([`function ${signature}`]).encodeFunctionData(signature, values);
  await chain.send('anvil_impersonateAccount', [safe]);
  await mined(await new ethers.JsonRpcSigner(chain, safe).sendTransaction({ to: safe, data }));
  return safe;
}

const commands = {
  deploy(threshold, ...owners) {
    const folder = '@safe-global/safe-smart-account/build/artifacts/contracts';
    const factory = `${folder}/proxies/SafeProxyFactory.sol/SafeProxyFactory.json`;
    return createSafe(`${folder}/Safe.sol/Safe.json`, factory, threshold, owners);
  },
  deployOld(threshold, ...owners) {
    const folder = '@gnosis.pm/safe-contracts/build/contracts';
    return createSafe(`${folder}/GnosisSafe.json`, `${folder}/GnosisSafeProxyFactory.json`, threshold, owners);
  },
  enable: (safe, module) => callItself(safe, 'enableModule(address)', module),
  addOwner: (safe, owner, threshold) => callItself(safe, 'addOwnerWithThreshold(address,uint256)', owner, threshold),
  async code(address, code) {
    await chain.send('anvil_setCode', [address, code]);
    return address;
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
