//! Checks that programs which were written for the newest release keep working.
//!
//! The program is compiled, but not run. If it no longer compiles, correct the library and not the program.
#![allow(clippy::unwrap_used)]

/// Compiles a call of each function with the given types. Generic parameters are in brackets before the name.
macro_rules! functions {
    ($(
        $([$($generics:tt)*])? $($path:ident)::+ ($($argument:ident: $type:ty),*)
        $(.$wait:tt)? $(-> $result:ty)?;
    )*) => {$(
        const _: () = {
            async fn call<$($($generics)*)?>($($argument: $type),*) {
                let _ $(: $result)? = $($path)::+($($argument),*) $(.$wait)?;
            }
        };
    )*};
}

/// Compiles a read of each field with the given type. The struct can have more fields.
macro_rules! fields {
    ($($owner:ty { $($field:tt: $type:ty),* })*) => {$(
        const _: fn(&$owner) = |value| { $(let _: *const $type = &raw const value.$field;)* };
    )*};
}

/// Compiles a pattern for each variant. The enum can have more variants.
macro_rules! variants {
    ($($owner:ident { $($variant:ident),* })*) => {$(
        const _: fn(&$owner) = |value| { $(let _ = matches!(value, $owner::$variant { .. });)* };
    )*};
}

mod restored;

// The program names many items without using them, and never changes, so it cannot follow new lints.
#[rustfmt::skip]
#[allow(unused, clippy::print_stdout, clippy::all)]
#[path = "../../../tests/data/released/b478a41/program.rs"]
mod program;
