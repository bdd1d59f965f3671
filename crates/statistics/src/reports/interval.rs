//! The content of an interval row: what one journal contributes to one quarter hour.
//!
//! The encoding is a version byte and then the cells. A cell is the number of its dimension values, each
//! value after its dimension's number, and the length-prefixed vector.

use std::collections::BTreeMap;

use crate::reports::encoding::{DecodeError, Reader, put_bytes, put_integer};
use crate::reports::{Dimension, Dimensions, Vector};

const VERSION: u8 = 1;

/// One vector for each combination of dimension values. The default is an emptied row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IntervalRow {
    cells: BTreeMap<Dimensions, Vector>,
}

impl IntervalRow {
    /// The vector of these dimension values, which starts empty.
    pub fn vector(&mut self, dimensions: &Dimensions) -> &mut Vector {
        self.cells.entry(dimensions.clone()).or_default()
    }

    /// The vectors that are not empty, with their dimension values.
    pub fn cells(&self) -> impl Iterator<Item = (&Dimensions, &Vector)> {
        self.cells.iter().filter(|(_, vector)| !vector.is_empty())
    }

    /// Whether every vector is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.cells().next().is_none()
    }

    /// The stored form. Equal content has equal bytes.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = vec![VERSION];
        for (dimensions, vector) in self.cells() {
            let count: usize = Dimension::ALL.iter().map(|each| dimensions.values(*each).len()).sum();
            put_integer(&mut out, count as u64);
            for dimension in Dimension::ALL {
                for value in dimensions.values(dimension) {
                    out.push(dimension as u8);
                    put_bytes(&mut out, value.as_bytes());
                }
            }
            put_bytes(&mut out, &vector.encode());
        }
        out
    }

    /// Reads what [`Self::encode`] wrote. Values of dimensions that this release does not know are ignored.
    pub fn decode(encoded: &[u8]) -> Result<Self, DecodeError> {
        let mut reader = Reader::versioned(encoded, VERSION)?;
        let mut row = Self::default();
        while !reader.is_empty() {
            let mut dimensions = Dimensions::default();
            for _ in 0..reader.integer()? {
                let number = reader.byte()?;
                let value = reader.text()?;
                if let Some(dimension) = Dimension::ALL.into_iter().find(|each| *each as u8 == number) {
                    dimensions.insert(dimension, value.to_owned());
                }
            }
            row.cells.entry(dimensions).or_default().merge_encoded(reader.bytes()?)?;
        }
        Ok(row)
    }
}
