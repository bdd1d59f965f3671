//! The demo contact center and what is printed about it. Its passwords are known to everybody: never for real customers.

use crate::node::addresses::Addresses;

/// The demo's configuration: queues and agents, a custom flow, and the features of storage level 3.
pub const CENTER: &str = concat!(
    include_str!("../../../config/demo.toml"),
    include_str!("../../../config/demo-flow.toml"),
    include_str!("../../../config/demo-routing.toml"),
);

/// Standard responses of the demo.
pub const RESPONSES: &str = include_str!("../../../config/demo-responses.toml");

/// Where to chat, and as whom.
#[must_use]
pub fn greeting(addresses: &Addresses) -> String {
    format!(
        "
Holdfast is ready. This is a demo: its passwords are public.

  Chat as a customer   {public}/?service=support
  Chat with a flow     {public}/?service=webshop
  Routing by skill     {public}/?service=contracts   enter an email address to be recognized next time
  Asynchronous chat    {public}/?service=messages    agents can park it
  Answer as an agent   {staff}/   ann, ben, eva (contracts) or sue (supervisor), password holdfast-demo
  Metrics and probes   {ops}/metrics  {ops}/readyz
  API documentation    {public}/docs  {staff}/docs

Press Ctrl-C to stop. Conversations are kept across restarts.
",
        public = addresses.public,
        staff = addresses.staff,
        ops = addresses.ops,
    )
}
