//! The example configuration parses, and its password hashes match the documented demo password.

use argon2::password_hash::PasswordVerifier as _;
use argon2::password_hash::phc::PasswordHash;

use super::parse_valid;

const EXAMPLE: &str = include_str!("../../../../../config/center.example.toml");

#[test]
fn the_example_parses() {
    let center = parse_valid(EXAMPLE);
    assert_eq!((center.units.len(), center.services.len(), center.agents.len()), (2, 2, 3));
    assert!(center.hours.contains_key("office"));
}

#[test]
fn the_demo_password_of_every_agent_is_the_one_the_example_names() {
    let center = parse_valid(EXAMPLE);
    for (id, agent) in &center.agents {
        let hash = PasswordHash::new(&agent.password).expect("a hash in PHC form");
        let verified = argon2::Argon2::default().verify_password(b"holdfast-demo", &hash);
        assert!(verified.is_ok(), "the demo password of {} does not fit", id.0);
    }
}
