//! Tests which configuration version applies to a session, and the closing time of its service.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::{Center, SecretFiles, Source, parse};

use crate::centers::Centers;
use crate::secrets::SecretDirectory;

fn sample_center(version: u64, nick: &str, limit: u32, extra_toml: &str) -> Center {
    let text = format!(
        "[unit.u]\ntitle = \"U\"\n[queue.q]\nunit = \"u\"\nlimit = {limit}\n[service.s]\nunit = \"u\"\nqueue = \"q\"\n\
         [service.s.limits]\nburst = {limit}\n[agent.ann]\nnick = \"{nick}\"\nunits = [\"u\"]\nroles = [\"agent\"]\n\
         password_hash = \"$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA\"\n{extra_toml}"
    );
    let mut center = parse(&[Source { name: "c.toml", text: &text }]).expect("a center");
    center.version = version;
    center
}

#[test]
fn open_sessions_use_the_active_version() {
    let centers = Centers::new(SecretDirectory::default());
    centers.activate(sample_center(1, "Ann", 5, ""), SecretFiles::new());
    centers.activate(sample_center(2, "Anna", 9, "[queue.new]\nunit = \"u\"\n"), SecretFiles::new());
    let place = centers.service_config("s", false, Time(0)).expect("a place");
    assert_eq!((place.queue().limit, place.service().rate.burst), (9, 9));
    assert_eq!(place.center().agents[&AgentId("ann".into())].nick, "Anna");
}

#[test]
fn a_removed_service_keeps_its_last_rules_for_open_sessions() {
    let centers = Centers::new(SecretDirectory::default());
    centers.activate(sample_center(2, "Ann", 4, ""), SecretFiles::new());
    centers.activate(sample_center(3, "Ann", 5, ""), SecretFiles::new());
    centers.activate(Center { version: 4, ..Center::default() }, SecretFiles::new());
    assert_eq!(centers.service_config("s", false, Time(0)).expect("a place").queue().limit, 5);
    assert!(
        centers.service_config("s", true, Time(0)).is_none(),
        "nobody begins what is not offered any more"
    );
}

#[test]
fn the_closing_time_is_recorded_for_opening_hours_and_for_a_new_version() {
    let open = |days: &str| format!("[hours.h]\nzone = \"UTC\"\nopen = [\"{days} 00:00-00:02\"]\n");
    let with = |number, days: &str| {
        let mut center = sample_center(number, "Ann", 5, &open(days));
        let hours = Some("h".into());
        center.services.get_mut("s").expect("it should exist").hours = hours;
        center
    };
    let centers = Centers::new(SecretDirectory::default());
    // 1970 began on a Thursday.
    centers.activate(with(1, "thu"), SecretFiles::new());
    let at = |millis| {
        let place = centers.service_config("s", false, Time(millis)).expect("a place");
        (place.is_open(), place.closed_at(0))
    };
    assert_eq!(at(60_000), (true, Time(0)));
    assert_eq!(at(120_500), (false, Time(120_500)), "by the clock");
    assert_eq!(at(600_000), (false, Time(120_500)));
    assert_eq!(at(7 * 86_400_000), (true, Time(0)));
    centers.activate(with(2, "mon"), SecretFiles::new());
    assert_eq!(at(7 * 86_400_000 + 5), (false, Time(7 * 86_400_000 + 5)), "by an admin");
}
