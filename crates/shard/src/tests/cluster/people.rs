//! Tests that single sign-on accounts, revocations and identity bindings apply on all nodes, including those
//! that join later.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::SsoUser;
use holdfast_config::center::sign_in::{IdentityBinding, Revocation};

use super::super::harness::center_with_agents;
use super::{run_test, start_fleet};

#[test]
fn a_single_sign_on_user_is_an_agent_on_every_node() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let unit = center_with_agents()
            .lines()
            .find_map(|line| line.strip_prefix("[unit.")?.strip_suffix(']'))
            .expect("a unit")
            .to_owned();
        let way = format!(
            "{}\n[sign_in.company]\nissuer = \"https://login.example.com\"\nclient = \"holdfast\"\n\
             [sign_in.company.group.sales]\nunits = [\"{unit}\"]\nroles = [\"agent\"]\ncapacity = 4\n",
            center_with_agents()
        );
        members[0].router.apply_center(1, way).await.expect("applied");
        let lea = AgentId("lea@example.com".into());
        let person = SsoUser { nick: "Lea".into(), provider: "company".into(), groups: vec!["sales".into()] };
        members[0].router.put_sso_user(lea.clone(), person.clone()).await.expect("stored");
        // Storing it again changes nothing.
        members[0].router.put_sso_user(lea.clone(), person).await.expect("known");
        members[1].router.refresh_center().await;
        let later = fleet.join("c").await;
        for member in [&members[0], &members[1], &later] {
            let center = member.router.center();
            let agent = center.agents.get(&lea).expect("an agent");
            assert_eq!((agent.nick.as_str(), agent.capacity, agent.password.as_str()), ("Lea", 4, ""));
            assert!(member.router.is_sso_user(&lea));
        }
    });
}

#[test]
fn a_revocation_reaches_every_node_and_those_that_start_later() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let ann = AgentId("ann".into());
        let cutoff = Time(u64::MAX / 2);
        let revoke = |member: usize, device: &str| {
            members[member].router.revoke(Revocation {
                agent: ann.clone(),
                device: Some(device.into()),
                cutoff,
            })
        };
        let remote = members[1].router.access().expect("a node");
        let woken = remote.changed();
        revoke(0, "desk").await.expect("stored");
        woken.await;
        assert_eq!(remote.revocation_cutoff(&ann, "desk"), Some(cutoff));

        let (first, second) = futures_util::future::join(revoke(0, "laptop"), revoke(1, "tablet")).await;
        first.and(second).expect("concurrent writes are both stored");
        let later = fleet.join("c").await;
        for member in [&members[0], &members[1], &later] {
            let access = member.router.access().expect("a node");
            while ["desk", "laptop", "tablet"]
                .iter()
                .any(|device| access.revocation_cutoff(&ann, device).is_none())
            {
                tokio::task::yield_now().await;
            }
            assert_eq!(access.revocation_cutoff(&ann, "phone"), None);
        }
    });
}

#[test]
fn only_one_of_two_identities_can_bind_an_account() {
    run_test(async {
        let (_fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let ann = AgentId("ann".into());
        let identity =
            |subject: &str| IdentityBinding { issuer: "https://example.com".into(), subject: subject.into() };
        let bind = |member: usize, subject| {
            members[member].router.rebind(ann.clone(), None, Some(identity(subject)))
        };
        let (first, second) = futures_util::future::join(bind(0, "1"), bind(1, "2")).await;
        let first = first.expect("answered");
        let second = second.expect("answered");
        assert_ne!(first, second);
        let (winner, loser) =
            if first { (identity("1"), identity("2")) } else { (identity("2"), identity("1")) };
        let router = &members[1].router;
        assert_eq!(router.bound_account(winner.clone()).await, Ok(Some(ann.clone())));
        assert_eq!(router.bound_account(loser).await, Ok(None));

        assert_eq!(router.rebind(ann.clone(), Some(winner.clone()), None).await, Ok(true));
        assert_eq!(router.bound_account(winner).await, Ok(None), "the index alone binds nothing");
    });
}
