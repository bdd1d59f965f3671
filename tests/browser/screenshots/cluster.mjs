// A sample /cluster.json: three nodes, of which n3 has just failed. The timings are illustrative.

export function sampleReport(release) {
  const at = Date.now();
  const node = (number, more) => ({
    name: `n${number}`,
    incarnation: number,
    state: "up",
    zone: `rack-${number}`,
    peer: `10.0.0.${number}:7083`,
    votes: true,
    shards: 128,
    level: 4,
    ...more,
  });
  const owner = (shard) => `n${shard % 3 === 2 ? 1 + (shard % 2) : 1 + (shard % 3)}`;
  const shards = Array.from({ length: 256 }, (_, shard) => ({
    shard,
    owner: owner(shard),
    epoch: `1.${shard % 3 === 2 ? 2 : 1}`,
  }));
  const count = (name) => shards.filter((shard) => shard.owner === name).length;
  const phases = Object.entries({ deposed: 30, fenced: 130, read: 650, acknowledged: 860 }).map(([phase, ms]) => ({ phase, ms }));
  return {
    node: "n1",
    release,
    at,
    generation: 1,
    level: 4,
    raft: { term: 1, leader: "n1", last_log: 357, applied: 357, quorum_silent_ms: 44 },
    nodes: [
      node(1, { leads: true, shards: count("n1") }),
      node(2, { link: "connected", lag: 0, shards: count("n2") }),
      node(3, { state: "gone", ended: "port_refuses", shards: 0 }),
    ],
    shards,
    takeovers: [
      { what: "takeover", node: "n3", why: "port_refuses", at: at - 6000, shards: 85, gained: 43, sessions: 8, phases },
    ],
  };
}
