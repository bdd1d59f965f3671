//! An in-flight write, and the replicas that the trace has delivered it to.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use holdfast_store::rows::Mutation;

/// An in-flight write. Clones share their delivery state.
#[derive(Clone, Debug)]
pub struct PendingWrite {
    mutations: Rc<[Mutation]>,
    acked_replicas: Rc<RefCell<BTreeSet<usize>>>,
}

impl PendingWrite {
    pub fn new(mutations: Vec<Mutation>) -> Self {
        Self { mutations: mutations.into(), acked_replicas: Rc::default() }
    }

    pub fn mutations(&self) -> &[Mutation] {
        &self.mutations
    }

    pub fn record_acks(&self, replicas: &[usize]) {
        self.acked_replicas.borrow_mut().extend(replicas);
    }

    pub fn is_same_write(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.acked_replicas, &other.acked_replicas)
    }

    /// Whether a quorum has acknowledged it.
    pub fn is_stored(&self) -> bool {
        self.mutations.is_empty() || self.acked_replicas.borrow().len() >= 2
    }
}
