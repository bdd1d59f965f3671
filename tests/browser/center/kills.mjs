// kills.mjs BINARY [ROUNDS]: the story of `story.mjs` in Chromium, with the owner of the conversation or of the
// contact directory killed during every step. It uses three nodes if HOLDFAST_CASSANDRA is set, and otherwise
// restarts a single node.

import { withBrowser } from "../support/browser.mjs";
import { Cluster } from "../support/cluster.mjs";
import { center, DeskUser } from "./setup.mjs";
import { story } from "./story.mjs";

const rounds = Number(process.argv[3] ?? 2);

/** Even rounds kill the owner just after the request has left, and odd rounds just before. */
const killing = (cluster, round) => async (name, key, act, verify) => {
  const owner = await cluster.ownerOf(key);
  if (round % 2 === 0) await act();
  await cluster.kill(owner, async () => {
    if (round % 2 === 1) await act();
    await verify();
  });
  console.log(`center kills: round ${round + 1}, ${name}: survived the loss of ${owner.name}`);
};

await Cluster.run(await center(), (cluster) =>
  withBrowser("center-kills", async (open) => {
    const ann = await DeskUser.arrive(await open(), cluster, "ann");
    const ben = await DeskUser.arrive(await open(), cluster, "ben");
    for (let round = 0; round < rounds; round += 1) {
      const { customer } = await story({ cluster, open, ann, ben, round, step: killing(cluster, round), look: () => {} });
      await ben.conclude("solved", "");
      await ben.button("Dismiss").click();
      await customer.page.context().close();
    }
    console.log(`center kills: ok, ${cluster.kills} kills in ${rounds} rounds on ${cluster.nodes.length} nodes`);
  }),
);
