//! Reply deadlines and unanswered customers.
