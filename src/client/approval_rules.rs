//! Approval rules.
