//! An in-flight write, and the replicas that the trace has delivered it to.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use holdfast_store::rows::Mutation;

/// An in-flight write. Clones share their delivery state.
#[derive(Clone, Debug)]
pub struct PendingWrite {
    mutations: Rc<[Mutation]>,
    on: Rc<RefCell<BTreeSet<usize>>>,
}

impl PendingWrite {
    pub fn new(mutations: Vec<Mutation>) -> Self {
        Self { mutations: mutations.into(), on: Rc::default() }
    }

    pub fn mutations(&self) -> &[Mutation] {
        &self.mutations
    }

    pub fn record_acks(&self, on: &[usize]) {
        self.on.borrow_mut().extend(on);
    }

    pub fn is_same_write(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.on, &other.on)
    }

    /// Whether a quorum has acknowledged it.
    pub fn is_stored(&self) -> bool {
        self.mutations.is_empty() || self.on.borrow().len() >= 2
    }
}
