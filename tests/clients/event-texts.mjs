// Prints the description and the content of the first proposals, as a version of the client gets them.
//
//     event-texts.mjs MODULE ENDPOINT COUNT

const [module, endpoint, count] = process.argv.slice(2);
const { follow } = await import(module);

const texts = [];
for await (const { proposal } of follow(endpoint, { from: '0.0', signal: AbortSignal.timeout(30_000) })) {
  if (proposal && texts.push([proposal.description, proposal.content]) === Number(count)) {
    break;
  }
}
console.log(JSON.stringify(texts));
