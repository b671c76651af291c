//! Committee.
