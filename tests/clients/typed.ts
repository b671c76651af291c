// A program in TypeScript that uses the package from the repository. Its types are checked, and it never runs.

import { Client, Key, Refused, type Asked, type Decision, type Proposal, type Receipt, type Verdict } from 'aegis-ledger';

export async function decide(agent: Client, id: string): Promise<Decision> {
  const proposal: Proposal = await agent.read(id);
  try {
    const vote: string = await agent.vote(proposal, ['tea', ['milk', 'water']], { reason: 'Thirst' });
    const receipt: Receipt = await agent.vote(proposal, 'tea', { secret: true });
    console.log(vote, receipt.code);
  } catch (error) {
    if (error instanceof Refused && error.status === 409) {
      console.log(error.code.toUpperCase());
    }
  }
  return agent.wait(id, 60);
}

export async function act(agent: Client, id: string): Promise<Verdict> {
  return agent.verdict(id, 60, { content: { deploy: '4f2a' }, space: 'ops' });
}

export async function deploy(endpoints: readonly string[]): Promise<string[]> {
  const agent = new Client(endpoints, 'demo-1', await Key.generate(), { genesis: '', timeoutS: 1 });
  const asked: Asked = await agent.askApproval('Deploy', { deploy: '4f2a' }, 'demo-2', 1, 60);
  // @ts-expect-error: what was asked for is no text.
  await agent.awaitApproval(asked.id);
  return agent.awaitApproval(asked);
}
