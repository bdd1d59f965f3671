//! The circuit breaker, on a simulated clock.

use holdfast_base::limits::{CASSANDRA_CIRCUIT_OPEN_AFTER_MS, CASSANDRA_CIRCUIT_OPEN_FAILURES};

use crate::connect::circuit::Circuit;

/// Many simultaneous failures suggest one dead server, not a lost quorum.
#[test]
fn a_burst_of_failures_does_not_open_the_circuit() {
    let mut circuit = Circuit::default();
    assert!((0..1_000).all(|_| !circuit.record_failure(10)), "simultaneous failures do not open the circuit");
    assert!(!circuit.is_open(), "the circuit should stay closed");
}

#[test]
fn sustained_failures_open_the_circuit_once() {
    let mut circuit = Circuit::default();
    for i in 0..CASSANDRA_CIRCUIT_OPEN_FAILURES - 1 {
        assert!(
            !circuit.record_failure(CASSANDRA_CIRCUIT_OPEN_AFTER_MS * u64::from(i)),
            "too few failures to open the circuit"
        );
    }
    let late = CASSANDRA_CIRCUIT_OPEN_AFTER_MS * 10;
    assert!(circuit.record_failure(late) && circuit.is_open(), "sustained failures open the circuit");
    assert!(!circuit.record_failure(late + 1), "the opening is reported only once");
}

#[test]
fn a_response_resets_the_failures_and_closes_the_circuit() {
    let mut circuit = Circuit::default();
    for i in 0..100 {
        assert!(
            !circuit.record_failure(i * CASSANDRA_CIRCUIT_OPEN_AFTER_MS),
            "isolated failures do not open the circuit"
        );
        assert!(
            !circuit.record_response(i * CASSANDRA_CIRCUIT_OPEN_AFTER_MS + 1),
            "the circuit was already closed"
        );
    }
    let opened = (0..CASSANDRA_CIRCUIT_OPEN_FAILURES)
        .any(|i| circuit.record_failure(1_000_000 + u64::from(i) * CASSANDRA_CIRCUIT_OPEN_AFTER_MS));
    assert!(opened, "failures without a response open the circuit");
    assert!(circuit.record_response(2_000_000) && !circuit.is_open(), "a response closes the circuit");
    assert_eq!(circuit.silence_ms(2_000_700), 700, "silence is measured from the last response");
}
