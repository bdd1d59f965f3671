//! An in-flight write, and the replicas that the trace has delivered it to.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use holdfast_store::rows::Mutation;

/// An in-flight write. Clones share their delivery state.
#[derive(Clone, Debug)]
pub struct Flight {
    mutations: Rc<[Mutation]>,
    on: Rc<RefCell<BTreeSet<usize>>>,
}

impl Flight {
    /// Creates an undelivered write.
    pub fn new(mutations: Vec<Mutation>) -> Self {
        Self { mutations: mutations.into(), on: Rc::default() }
    }

    /// The content of the write.
    pub fn mutations(&self) -> &[Mutation] {
        &self.mutations
    }

    /// Records acknowledgements from these replicas.
    pub fn landed(&self, on: &[usize]) {
        self.on.borrow_mut().extend(on);
    }

    /// Whether both are clones of the same write.
    pub fn is(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.on, &other.on)
    }

    /// Whether a quorum has acknowledged it.
    pub fn is_stored(&self) -> bool {
        self.mutations.is_empty() || self.on.borrow().len() >= 2
    }
}
